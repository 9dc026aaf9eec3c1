package systems.log;

import history.Appends;
import history.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import kit.Unchecked;
import systems.log.LogProducer.Kind;

/** The clients of one cluster, all of whose records belong to its history; closed with it. */
final class Clients {
    private final Driver driver;
    private final ClusterConfig config;
    private final Appends appends;
    private final List<AutoCloseable> open = new ArrayList<>();
    private LogReader reader;

    Clients(Driver driver, ClusterConfig config, Appends appends) {
        this.driver = driver;
        this.config = config;
        this.appends = appends;
    }

    private String everywhere() { return driver.clientBootstrap(config.ids()); }

    synchronized <T extends AutoCloseable> T closedAtEnd(T client) {
        open.add(client);
        return client;
    }

    LogProducer producer(Duration patience) {
        return closedAtEnd(new LogProducer(driver, everywhere(), patience, appends, Kind.IDEMPOTENT));
    }

    /** A producer that knows this node alone, unless the protocol leads it on. */
    LogProducer producerFrom(int node, Duration patience) {
        return closedAtEnd(new LogProducer(driver, driver.clientBootstrap(List.of(node)), patience, appends, Kind.IDEMPOTENT));
    }

    LogProducer pinnedProducer(Set<Integer> nodes, Duration patience, Kind kind) {
        return closedAtEnd(new LogProducer(driver, driver.pinnedBootstrap(nodes), patience, appends, kind));
    }

    GroupReader group(Topic topic) {
        driver.need(Capability.CONSUMER_GROUPS);
        return closedAtEnd(new GroupReader(driver, everywhere(), topic));
    }

    /** One client reads what is new in the first partition, twice a second, whatever happens to the cluster. */
    void follow(Topic topic) {
        var turns = closedAtEnd(Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory()));
        var follower = follower(topic); // closed after its last turn
        turns.scheduleWithFixedDelay(follower::readOn, 0, 500, TimeUnit.MILLISECONDS);
    }

    LogReader follower(Topic topic) {
        return closedAtEnd(new LogReader(driver, everywhere(), appends)).following(topic);
    }

    synchronized List<Entry> read(Topic topic) {
        if (reader == null) reader = closedAtEnd(new LogReader(driver, everywhere(), appends));
        return reader.readAll(List.of(topic), config.bounds().partitionLed()).get(topic.partition());
    }

    /** Their last words belong to the history that is judged. */
    synchronized void close() {
        open.forEach(client -> Unchecked.run("cannot close a client", client::close));
        open.clear();
        reader = null;
    }
}
