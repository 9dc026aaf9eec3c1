package systems.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import history.Appends;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import workload.LoadControl;
import workload.WorkloadRunner;

/** A last stable offset that stays below the end shows a transaction that never ends. */
class OpenTransactionTest {
    private static final Topic TOPIC = new Topic("t", 1, Set.of(1));
    private static final long END = 5;

    @TempDir
    Path folder;

    private static <T> T fake(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    private static Driver stableAt(long offset) {
        return fake(Driver.class, (_, method, _) -> switch (method.getName()) {
            case "clientBootstrap" -> "";
            case "logAdmin" -> fake(LogAdmin.class, (_, _, _) -> Map.of(TOPIC.partition(), END));
            case "consumer" -> {
                var consumer = new MockConsumer<byte[], byte[]>("earliest");
                consumer.updateEndOffsets(Map.of(TOPIC.topicPartitions().getFirst(), offset));
                yield consumer;
            }
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private boolean settles(long stableOffset, Bounds bounds) {
        List<Boolean> settled = new ArrayList<>();
        Result result = TestCase.run(folder, c -> {
            var config = new ClusterConfig("", 1, false, 1, Map.of(), bounds);
            try (var cluster = new LogCluster(c, new TinyLog(c, config), config);
                    var runner = new WorkloadRunner(c, LoadControl.STEADY, 1)) {
                cluster.deployment().markJudged();
                var log = new LogRound(null, cluster, stableAt(stableOffset), null, TOPIC, new Appends());
                settled.add(CommittedReader.checkSettled(log, runner, CommittedReader.of(log, List.of(TOPIC))));
            }
        });
        assertThat(result.reason(), settled, contains(result.verdict() == Verdict.PASS));
        return settled.getFirst();
    }

    @Test
    void onlyAPartitionThatIsStableToItsEndIsSettled() {
        assertThat(settles(END, new Bounds(1)), is(true));
        assertThat(settles(END - 1, new Bounds(0.005)), is(false));
    }
}
