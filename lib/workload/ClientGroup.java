package workload;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kit.UsageError;

/** Describes clients with the same generator. They are spread over the nodes, one at each by default. */
public final class ClientGroup<C> {
    private static final int DEFAULT_REST_MS = 10;

    enum Role {
        WRITER,
        READER,
        CONSUMER,
        BACKGROUND
    }

    final Role role;
    final String name;
    final Connector<C> connector;
    final List<Integer> nodes;
    final Generator<C> generator;
    int count;
    int saturatedCount;
    int restMs = DEFAULT_REST_MS;
    boolean roams;
    boolean isImpatient;
    BooleanSupplier hasEnough = () -> false;
    Optional<Rhythm> rhythm = Optional.empty();

    private ClientGroup(Role role, String name, Connector<C> connector, List<Integer> nodes, Generator<C> generator) {
        if (nodes.isEmpty()) throw new UsageError("the clients '" + name + "' need a node");
        this.role = role;
        this.name = name;
        this.connector = connector;
        this.nodes = List.copyOf(nodes);
        this.generator = generator;
        count = nodes.size();
    }

    /** Clients that write, and may read, too. The step {@code idle} holds them back. */
    public static <C> ClientGroup<C> writers(
            String name, Connector<C> connector, List<Integer> nodes, Generator<C> generator) {
        return new ClientGroup<>(Role.WRITER, name, connector, nodes, generator);
    }

    /** Clients that only read. */
    public static <C> ClientGroup<C> readers(
            String name, Connector<C> connector, List<Integer> nodes, Generator<C> generator) {
        return new ClientGroup<>(Role.READER, name, connector, nodes, generator);
    }

    /** Clients that follow a queue, a log or a watch. Some load shapes let them fall behind. */
    public static <C> ClientGroup<C> consumers(
            String name, Connector<C> connector, List<Integer> nodes, Generator<C> generator) {
        return new ClientGroup<>(Role.CONSUMER, name, connector, nodes, generator);
    }

    /** One client for rare operations, such as backups. It always rests, and need not succeed after each heal. */
    public static <C> ClientGroup<C> background(
            String name, Connector<C> connector, List<Integer> nodes, Generator<C> generator) {
        return new ClientGroup<>(Role.BACKGROUND, name, connector, nodes, generator).count(1);
    }

    public ClientGroup<C> count(int clients) {
        count = clients;
        return this;
    }

    /** The number of clients under a load with many. */
    public ClientGroup<C> saturatedBy(int clients) {
        saturatedCount = clients;
        return this;
    }

    /** The mean time between two turns of a client under a light load. */
    public ClientGroup<C> restingMs(int meanMs) {
        restMs = meanMs;
        return this;
    }

    /** Once the condition holds, they run as under a light load. It bounds what their checker has to take. */
    public ClientGroup<C> lightWhen(BooleanSupplier condition) {
        hasEnough = condition;
        return this;
    }

    /** For writers, which a request that was lost with a leader would otherwise block for most of the round. */
    public ClientGroup<C> impatient() {
        isImpatient = true;
        return this;
    }

    /** A client moves to the next node after a failed turn. Otherwise it stays with its node. */
    public ClientGroup<C> roaming() {
        roams = true;
        return this;
    }

    /**
     * A client does not wait long for a turn before it begins the next on another connection, so that a paused or
     * isolated node has fresh requests to answer wrongly. The further clients of a saturated load do not overlap.
     */
    public ClientGroup<C> overlapping(Rhythm ofWrites) {
        rhythm = Optional.of(ofWrites);
        return this;
    }
}
