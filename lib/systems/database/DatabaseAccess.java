package systems.database;

import cluster.Wait.Seen;
import hunt.Round;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import workload.Connector;
import workload.Event;
import workload.Op;
import workload.WorkloadRunner;

/** The way of one round's workloads to a single server. */
record DatabaseAccess(DatabaseCluster database, Round round) {
    static final int NODE = 1;
    static final List<Integer> NODES = List.of(NODE);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private record Connections<C>(Connector<C> opener, Predicate<C> usable, Duration timeout) implements Connector<C> {
        @Override
        public C connect(int node) throws Exception {
            return opener.connect(node);
        }

        @Override
        public boolean isOpen(C connection) {
            return usable.test(connection);
        }
    }

    Connector<Session> sessions() {
        return new Connections<>(_ -> database.connect(), Session::isOpen, TIMEOUT);
    }

    Connector<Statements> statements() {
        return new Connections<>(_ -> database.connectForStatements(), Statements::isOpen, TIMEOUT);
    }

    /** For an operation that runs the product's own tools. */
    Connector<Server> server() {
        return new Connections<>(_ -> database.servers.getFirst(), _ -> true, new Bounds(1).answer());
    }

    /** Repeats an operation until it succeeds, before the faults or after them. */
    <C, O extends Op<C, R>, R> Event<O, R> require(WorkloadRunner runner, Connector<C> connector, O op) {
        return round.await("the operation " + op.operation() + " succeeds", () -> {
            Event<O, R> event = runner.send(connector, NODE, op);
            if (event.ok()) return Seen.done(event);
            return Seen.notYet(event.error().isEmpty() ? String.valueOf(event.result()) : event.error());
        });
    }

    <O extends Op<Statements, R>, R> Event<O, R> require(WorkloadRunner runner, O op) {
        return require(runner, statements(), op);
    }
}
