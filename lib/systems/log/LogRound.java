package systems.log;

import static org.hamcrest.Matchers.is;

import cluster.Wait;
import cluster.Wait.Seen;
import history.Appends;
import hunt.Round;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import kit.FailureKind;
import kit.SetupError;
import workload.Connector;
import workload.Event;
import workload.Op;
import workload.WorkloadRunner;

/** One round of a hunt on a log, as its workloads share it. The topic lives as long as the cluster. */
record LogRound(Round round, LogCluster cluster, Driver driver, Topics topics, Topic topic, Appends appends) {
    /** Kafka's clients retry, and give a request up sooner by their own settings. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final String IN_TIME = "in time";

    List<Integer> nodes() {
        return List.copyOf(cluster.ids());
    }

    String bootstrap() {
        return driver.clientBootstrap(nodes());
    }

    /** The same connector, with a timeout that leaves room for the client's retries. */
    static <C> Connector<C> retrying(Connector<C> connector) {
        return new Connector<>() {
            @Override
            public C connect(int node) throws Exception {
                return connector.connect(node);
            }

            @Override
            public Duration timeout() {
                return TIMEOUT;
            }
        };
    }

    /** Checks that the healed cluster reaches a state in time. The round goes on after a miss. */
    boolean checkReached(String id, String state, Callable<Seen<Boolean>> probe) {
        try {
            Wait.until(state, cluster.bounds().quorumBack(), POLL, () -> {}, probe);
            return cluster.c.check(id, IN_TIME, is(IN_TIME));
        } catch (SetupError e) {
            if (!e.isTimeout()) throw e;
            return cluster.c.check(
                    id,
                    e.getMessage(),
                    SetupError.isStall(e) ? FailureKind.stall(is(IN_TIME)) : FailureKind.liveness(is(IN_TIME)));
        }
    }

    /** Repeats a final read until it is answered. */
    <C, R> R read(WorkloadRunner runner, Connector<C> connector, Op<C, R> op) {
        return round.await(op.operation() + " is answered", () -> {
            Event<Op<C, R>, R> event = runner.send(connector, nodes().getFirst(), op);
            return event.ok() ? Seen.done(event.result()) : Seen.notYet(event.error());
        });
    }
}
