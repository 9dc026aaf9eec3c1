package systems.log;

import history.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import kit.Unchecked;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;

/** The only member of a consumer group, which reads all partitions of a topic for as long as it is open. */
public final class GroupReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    private final Consumer<byte[], byte[]> client;
    private final Queue<Entry> received = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile boolean stopped;

    GroupReader(Driver driver, String bootstrap, Topic topic) {
        client = driver.consumer(settings(bootstrap, "g-" + topic));
        client.subscribe(List.of(topic.name()));
        thread = Thread.ofPlatform().daemon().name("group-of-" + topic).start(this::run);
    }

    static Map<String, Object> settings(String bootstrap, String group) {
        return LogReader.settings(bootstrap, Map.of("group.id", group, "auto.offset.reset", "earliest",
            "enable.auto.commit", false, "session.timeout.ms", 6000));
    }

    private void run() {
        while (!stopped) {
            try {
                client.poll(POLL).forEach(r -> received.add(LogReader.entry(r)));
                client.commitSync();
            } catch (KafkaException e) {
                // its coordinator is away, or the group is being formed anew: the next poll goes on
            }
        }
        client.close(CloseOptions.timeout(Duration.ofSeconds(1)));
    }

    /** Records so far, of all partitions. */
    public List<Entry> received() { return List.copyOf(received); }

    @Override public void close() {
        stopped = true;
        Unchecked.await(() -> thread.join(5000));
    }
}
