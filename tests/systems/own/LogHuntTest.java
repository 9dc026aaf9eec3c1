package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import deploy.Deployment;
import driver.LogServer;
import driver.Place;
import driver.Told;
import hunt.Hunt;
import hunt.Idle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import systems.log.Bounds;
import systems.log.ClusterConfig;
import systems.log.LogCluster;

/** The hunt of logs, on a driver that keeps its records in this process. */
class LogHuntTest {
    @TempDir
    Path folder;

    private enum Defect {
        NONE,
        LOSES_A_RECORD,
        REPEATS_A_RECORD,
        FILLS_UP
    }

    private static final class MemoryLog implements LogServer, LogServer.Client {
        private static final int CAPACITY = 150;

        private final Map<String, List<byte[]>> logs = new HashMap<>();
        private Defect pending;

        MemoryLog(Defect defect) {
            pending = defect;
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
            return this;
        }

        @Override
        public synchronized long append(String log, byte[] record) throws IOException {
            List<byte[]> records = logs.computeIfAbsent(log, _ -> new ArrayList<>());
            int offset = records.size();
            if (pending == Defect.FILLS_UP && offset >= CAPACITY) throw new IOException("it is full");
            if (pending != Defect.LOSES_A_RECORD) records.add(record);
            if (pending == Defect.REPEATS_A_RECORD) records.add(record);
            if (pending != Defect.FILLS_UP) pending = Defect.NONE;
            return offset;
        }

        @Override
        public synchronized List<byte[]> read(String log, long from) {
            return logs.getOrDefault(log, List.of()).stream().skip(from).toList();
        }

        @Override
        public void close() {
            // all clients share the records
        }
    }

    private Result hunt(Defect defect, String load) {
        var bounds = new Bounds(defect == Defect.FILLS_UP ? 0.1 : 1);
        Case.Body hunt = c -> Hunt.run(c, setup -> {
            var config = new ClusterConfig(setup.name(), 1, false, 1, Map.of(), bounds);
            var server = new OwnServer<LogServer>(new MemoryLog(defect), "MemoryLog", "memory-log", "");
            var cluster =
                    c.closeAtEnd(new LogCluster(c, new OwnLog(c, Deployment.local(c), config, server, false), config));
            cluster.launch();
            cluster.awaitReady();
            return cluster.huntTarget();
        });
        return TestCase.run(
                folder,
                List.of("--seed", "1"),
                Idle.replaying(hunt, "round burst=20 load=" + load, "await 100 writes", "kill 1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"light", "saturated", "growth"})
    void aCorrectLogPasses(String load) {
        Result result = hunt(Defect.NONE, load);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aLostRecordIsFound() {
        assertThat(failures(hunt(Defect.LOSES_A_RECORD, "hot-key")), contains("999/r9.acked-is-readable"));
    }

    @Test
    void aRepeatedRecordIsFound() {
        assertThat(failures(hunt(Defect.REPEATS_A_RECORD, "slow-consumers")), contains("999/r10.once-and-in-order"));
    }

    @Test
    void aStallNamesItsPartition() {
        assertThat(
                hunt(Defect.FILLS_UP, "saturated").checksWith(Verdict.FAIL).toString(),
                containsString("acknowledges no record after the faults"));
    }

    private static List<String> failures(Result result) {
        return result.checksWith(Verdict.FAIL).stream()
                .map(Result.CheckResult::id)
                .toList();
    }
}
