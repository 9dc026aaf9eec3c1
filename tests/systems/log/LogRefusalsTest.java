package systems.log;

import hunt.RefusalTable;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class LogRefusalsTest {
    private static final Object NO_RECORDS = ConsumerRecords.empty();
    private static final Object SENT =
            CompletableFuture.completedFuture(new RecordMetadata(new TopicPartition("t", 0), 0, 0, 0, 0, 0));

    @TempDir
    private Path folder;

    private RefusalTable table(String settings) {
        return new RefusalTable(folder, settings, (c, obstacle, timeScale) -> {
            var config = new ClusterConfig("log", 1, false, 1, Map.of(), new Bounds(timeScale));
            var cluster = c.closeAtEnd(
                    new LogCluster(c, new MemoryBroker().driver(new TinyLog(c, config), obstacle), config));
            cluster.launch();
            cluster.deployment().markJudged();
            return cluster.huntTarget();
        });
    }

    @Test
    void appends() {
        RefusalTable table = table("");
        // LogHuntTest has a log that drops an acknowledged record
        table.row("plain send", "r9.acked-is-readable", "r10.once-and-in-order")
                .awaiting(1)
                .neverIgnored();
        table.row("plain poll", "r9.acked-is-readable").pretending(NO_RECORDS).awaiting(1);
        table.verify();
    }

    @Test
    void transactions() {
        RefusalTable table = table("transactions=on");
        String[] committed = {"committed.are-read", "seen.whole-and-once"};
        table.row("initTransactions", "committed.are-read", "zombie.is-refused").awaiting(1);
        table.row("send", committed).pretending(SENT).awaiting(1);
        table.row("commitTransaction", committed).awaiting(1);
        table.row("abortTransaction", "rolled-back.are-not");
        table.row("committed poll", committed).awaiting(1).neverIgnored();
        table.verify();
    }

    @Test
    void groups() {
        RefusalTable table = table("groups=on");
        table.row("member poll", "group.skips-nothing", "group.catches-up").pretending(NO_RECORDS);
        table.row("member commitSync", "offsets.are-resumed", "offsets.are-kept")
                .awaiting(5);
        table.row("member committed", "offsets.are-kept").pretending(Map.of()).awaiting(0);
        table.verify();
    }

    @Test
    void copies() {
        RefusalTable table = table("copies=on");
        String[] both = {"workers.copied-once", "workers.offset-is-kept"};
        table.row("send", both).pretending(SENT).awaiting(1);
        table.row("sendOffsetsToTransaction", both).awaiting(1);
        table.row("commitTransaction", both).awaiting(1);
        table.verify();
    }
}
