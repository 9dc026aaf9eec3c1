package links;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Brings about what {@link Links} has just recorded: by proxies on this machine, by a packet filter on others. */
public interface Carrier extends AutoCloseable {
    default void add(Collection<Link> links) {}

    default void remove(Link link) {}

    /** @param id unique among the impairments of these links */
    void impair(Collection<Link> over, String id, Impairment impairment);

    void release(Collection<Link> over, String id, Impairment impairment);

    /** As {@link Links#deviations}. */
    List<String> deviations();

    /** As {@link Links#connections}. */
    int connections(Link link);

    /** Whether a client holds a connection over the link. Probes that have ended do not count. */
    default boolean isInUse(Link link) {
        return connections(link) > 0;
    }

    /** Returns a test for whether a connection was opened over the link since this call; true if that is unknown. */
    default BooleanSupplier watchConnections(Link link) {
        return () -> true;
    }

    /** The packets of the servers that faults on these links have affected so far; empty if it sees no packets. */
    default OptionalLong affectedPackets(Collection<Link> over) {
        return OptionalLong.empty();
    }

    /** What was seen of links without impairments and deviations, as the end of a sentence. */
    String whole();

    @Override
    default void close() {}
}
