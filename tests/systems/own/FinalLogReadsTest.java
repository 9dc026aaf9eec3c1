package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import deploy.Deployment;
import driver.LogServer;
import driver.Place;
import driver.Told;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import systems.log.Bounds;
import systems.log.ClusterConfig;
import systems.log.LogCluster;
import systems.log.Topic;

/** The last node of a log misbehaves after all nodes have converged, while the final checks read from it. */
class FinalLogReadsTest {
    private static final int LAST_NODE = 3;
    private static final int PARTITIONS = 2;
    private static final int RECORDS_PER_PARTITION = 3;

    @TempDir
    Path folder;

    enum Behaviour {
        REFUSES_TWO_READS,
        REFUSES_ALL_READS,
        READS_SINGLE_RECORDS_AND_REFUSES_EVERY_FOURTH_READ,
        REPORTS_A_SHORT_END_THEN_REFUSES,
        REFUSES_THE_SECOND_LOCAL_READ,
        REFUSES_ALL_LOCAL_READS,
        RETURNS_AN_EMPTY_REPLICA_ONCE,
        RETURNS_A_WRONG_RECORD_THEN_REFUSES,
        LOSES_A_REPLICA_DURING_A_REFUSAL,
        LAGS_BEHIND_A_LATE_COMMIT,
        ALL_REPLICAS_END_WITH_A_WRONG_RECORD,
        NO_NODE_HAS_A_REPLICA
    }

    private static final class MemoryLog implements LogServer {
        private final Map<String, List<byte[]>> logs = new ConcurrentHashMap<>();
        private final AtomicInteger reads = new AtomicInteger();
        private final AtomicInteger localReads = new AtomicInteger();
        private final AtomicInteger injected = new AtomicInteger();
        private final Behaviour behaviour;
        private volatile Runnable lateCommit = () -> {};

        MemoryLog(Behaviour behaviour) {
            this.behaviour = behaviour;
        }

        @Override
        public Set<Feature> features() {
            return Set.of(Feature.LOCAL_READS);
        }

        @Override
        public List<String> command(Place node, List<Integer> members) {
            return List.of("sleep", "900");
        }

        @Override
        public Told tell(Place node) {
            return Told.leader(1);
        }

        @Override
        public Client connect(Place node) {
            return new Session(node.id() == LAST_NODE);
        }

        private List<byte[]> records(String log) {
            return logs.computeIfAbsent(log, _ -> new CopyOnWriteArrayList<>());
        }

        private List<byte[]> replica(String log) {
            List<byte[]> held = new ArrayList<>(records(log));
            if (behaviour == Behaviour.ALL_REPLICAS_END_WITH_A_WRONG_RECORD && !held.isEmpty())
                held.set(held.size() - 1, held.getFirst());
            return held;
        }

        private final class Session implements Client {
            private final boolean misbehaves;

            Session(boolean misbehaves) {
                this.misbehaves = misbehaves;
            }

            @Override
            public long append(String log, byte[] record) throws IOException {
                List<byte[]> records = records(log);
                boolean isLast = log.endsWith("-0") && records.size() == RECORDS_PER_PARTITION - 1;
                if (behaviour == Behaviour.LAGS_BEHIND_A_LATE_COMMIT && isLast) {
                    lateCommit = () -> records.add(record);
                    throw new IOException("timeout");
                }
                records.add(record);
                return records.size() - 1L;
            }

            @Override
            public List<byte[]> read(String log, long from) throws IOException {
                List<byte[]> right = records(log).stream().skip(from).toList();
                if (!misbehaves) return right;
                int count = reads.incrementAndGet();
                if (count == 1) lateCommit.run();
                return switch (behaviour) {
                    case REFUSES_TWO_READS -> refuseIf(count <= 2, right);
                    case REFUSES_ALL_READS -> refuseIf(true, right);
                    case READS_SINGLE_RECORDS_AND_REFUSES_EVERY_FOURTH_READ ->
                        refuseIf(count % 4 == 0, right.stream().limit(1).toList());
                    case REPORTS_A_SHORT_END_THEN_REFUSES -> count == 1 ? List.of() : refuseIf(count == 2, right);
                    default -> right;
                };
            }

            /** Only the check of end offsets reads through the last node, and it runs after the convergence. */
            @Override
            public List<byte[]> readLocally(String log, long from) throws IOException {
                if (behaviour == Behaviour.NO_NODE_HAS_A_REPLICA) return List.of();
                List<byte[]> right = replica(log).stream().skip(from).toList();
                if (!misbehaves || reads.get() == 0) return right;
                int count = localReads.incrementAndGet();
                return switch (behaviour) {
                    case REFUSES_THE_SECOND_LOCAL_READ ->
                        count == 1 ? right.subList(0, 1) : refuseIf(count == 2, right);
                    case REFUSES_ALL_LOCAL_READS -> refuseIf(true, right);
                    case RETURNS_AN_EMPTY_REPLICA_ONCE -> count == 1 ? List.of() : right;
                    case RETURNS_A_WRONG_RECORD_THEN_REFUSES ->
                        count == 1 ? List.of(right.getLast()) : refuseIf(count == 2, right);
                    case LOSES_A_REPLICA_DURING_A_REFUSAL ->
                        count == 1 || !log.endsWith("-0") ? right : refuseIf(count == 2, List.of());
                    case LAGS_BEHIND_A_LATE_COMMIT -> count <= 2 ? withoutTheLast(right) : right;
                    default -> right;
                };
            }

            @Override
            public void close() {
                // all sessions share the records
            }
        }

        private List<byte[]> refuseIf(boolean refuses, List<byte[]> answer) throws IOException {
            if (!refuses) return answer;
            injected.incrementAndGet();
            throw new IOException("an election is under way");
        }

        private List<byte[]> withoutTheLast(List<byte[]> records) {
            injected.incrementAndGet();
            return records.subList(0, Math.max(0, records.size() - 1));
        }
    }

    private Result judge(MemoryLog log, double timeScale) {
        return TestCase.run(folder, c -> {
            var config = new ClusterConfig("", LAST_NODE, false, 1, Map.of(), new Bounds(timeScale));
            var server = new OwnServer<LogServer>(log, "MemoryLog", "memory-log", "");
            try (var cluster = new LogCluster(c, new OwnLog(c, Deployment.local(c), config, server, false), config)) {
                cluster.launch();
                cluster.awaitReady();
                Topic topic = cluster.createTopic(PARTITIONS, config.quorum(), Map.of());
                var producer = cluster.producer();
                for (int i = 0; i < PARTITIONS * RECORDS_PER_PARTITION; i++)
                    producer.settle(producer.post(topic, i % PARTITIONS));
            }
        });
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "REFUSES_TWO_READS",
                "READS_SINGLE_RECORDS_AND_REFUSES_EVERY_FOURTH_READ",
                "REFUSES_THE_SECOND_LOCAL_READ",
                "LAGS_BEHIND_A_LATE_COMMIT"
            })
    void aBriefRefusalOrLagPasses(Behaviour behaviour) {
        var log = new MemoryLog(behaviour);
        Result result = judge(log, 1);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat("refusals and lagging answers", log.injected.get(), greaterThan(0));
        assertThat("the last node was read", log.localReads.get(), greaterThan(2));
    }

    @ParameterizedTest
    @CsvSource({
        "REFUSES_ALL_READS, r26.end-offsets-cover-acked",
        "REPORTS_A_SHORT_END_THEN_REFUSES, r26.end-offsets-cover-acked",
        "REFUSES_ALL_LOCAL_READS, r12.replicas-agree",
        "RETURNS_AN_EMPTY_REPLICA_ONCE, r12.replicas-agree",
        "RETURNS_A_WRONG_RECORD_THEN_REFUSES, r12.replicas-agree",
        "LOSES_A_REPLICA_DURING_A_REFUSAL, r12.replicas-agree",
        "ALL_REPLICAS_END_WITH_A_WRONG_RECORD, r12.replicas-agree",
        "NO_NODE_HAS_A_REPLICA, r12.replicas-agree"
    })
    void aLastingRefusalOrAWrongAnswerFails(Behaviour behaviour, String check) {
        Result result = judge(new MemoryLog(behaviour), 0.05);
        assertThat(
                result.reason(),
                result.checksWith(Verdict.FAIL).stream()
                        .map(Result.CheckResult::id)
                        .toList(),
                contains("999/" + check));
    }
}
