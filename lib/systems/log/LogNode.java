package systems.log;

import history.Entry;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Unchecked;
import systems.quorum.Machine;
import systems.quorum.NodeView;

/** One node of a replicated log: its process, what it says of itself, and what it stores. */
public final class LogNode extends Machine {
    private final Driver driver;
    private final Bounds bounds;

    LogNode(Case c, Driver driver, Bounds bounds, int id) {
        super(c, driver, id, bounds.stop());
        this.driver = driver;
        this.bounds = bounds;
    }

    /** Where clients find it. */
    public String address() { return driver.clientBootstrap(List.of(id())); }

    /** The process is there, and gives a proper answer. */
    public boolean isAlive() { return runs() && view().answered(); }

    @Override protected boolean answers() { return isAlive(); }

    /** Whom the node itself names as leader, asked now. */
    public NodeView view() { return driver.view(id()); }

    /** What the node itself stores of a partition; no other node is asked. */
    public List<Entry> replica(Topic topic, int partition) {
        driver.need(Capability.PER_NODE_READ);
        return driver.replicaContent(id(), topic.name(), partition);
    }

    /** As {@link #replica(Topic, int)}, of the only partition. */
    public List<Entry> replica(Topic topic) { return replica(topic, topic.first()); }

    /** The batches in which the node itself stores the only partition: place, term and checksum of each. */
    public List<String> batches(Topic topic) {
        driver.need(Capability.PER_NODE_READ);
        return driver.replicaBatches(id(), topic.name(), topic.first());
    }

    /** By partition, the end offset that clients are told who come by way of this node. */
    public Map<String, Long> ends(Collection<Topic> topics) throws Exception {
        try (var admin = driver.logAdmin(driver.clientBootstrap(List.of(id())), LogAdmin.LIMIT)) {
            return admin.ends(topics);
        }
    }

    /** The election time-out that is in effect, as the node tells when it is asked. */
    public int electionTimeoutMs() {
        return Unchecked.get(this + " does not tell its time-outs", () -> driver.electionTimeoutMs(id()));
    }

    /** What it lists to clients. @throws IOException when it does not serve them */
    LogListing listing() throws IOException { return driver.listing(id()); }

    /** Whether it lists this partition to clients now; a node that does not serve lists nothing. */
    public boolean lists(String partition) {
        return Unchecked.orElse(false, () -> listing().leaders().containsKey(partition));
    }

    /** SIGTERM, and time to end in good order. */
    public void stop() { stopWithin(stopLimit()); }

    @Override public void launch() {
        if (runs()) kill();
        driver.beforeRestart(id());
        relaunch();
    }

    @Override public void awaitReady() {
        c.setUp(() -> driver.settle(List.of(id())));
        awaitAnswer(bounds.restartAgrees());
    }
}
