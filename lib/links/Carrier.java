package links;

import java.util.Collection;
import java.util.List;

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

    /** What was seen of links without impairments and deviations, as the end of a sentence. */
    String whole();

    @Override default void close() {}
}
