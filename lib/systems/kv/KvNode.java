package systems.kv;

import cluster.Node;
import http.Http;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import kit.Case;
import kit.Skipped;
import kit.Unchecked;
import kit.os.OperatingSystem;
import systems.quorum.Machine;
import systems.quorum.NodeView;
import tls.ClientTls;

/** One node of a key-value cluster: its process, what it says of itself, and clients that ask nobody else. */
public final class KvNode extends Machine {
    /** Within which a start that cannot succeed ends. */
    private static final Duration FUTILE_START = Duration.ofSeconds(10);
    private final Driver driver;
    private final KvCluster cluster;

    KvNode(Case c, Driver driver, KvCluster cluster, int id) {
        super(c, driver, id, cluster.bounds().stop());
        this.driver = driver;
        this.cluster = cluster;
    }

    /** {@code host:port} of an interface. */
    public String address(Api api) { return driver.address(id(), api); }

    /** The process is there, and says that it serves. */
    public boolean isAlive() { return runs() && serves(); }

    /** As its health endpoint says; on a busy machine one question may come to nothing. */
    public boolean serves() { return driver.serves(id()) || runs() && driver.serves(id()); }

    @Override protected boolean answers() { return serves(); }

    /** Whom the node itself names as leader, asked now. */
    public NodeView view() { return driver.view(id()); }

    /** All that the node tells of itself, asked now; on a busy machine one question may come to nothing. */
    public Status status() {
        Status told = driver.status(id());
        return told.view().answered() || !runs() ? told : driver.status(id());
    }

    /** The leader that it names, by each way in which it tells one. */
    public Map<String, OptionalInt> leaderByEachWay() { return driver.leaderByEachWay(id()); }

    /** A client that asks this node alone, once, and follows nothing. */
    public KvClient client() { return cluster.pinned(id()); }

    /** Sets a key that is gone once the time is over. It is in no history, so that {@link #local} reads it. */
    public void setFor(String key, String value, Duration time) { driver.setFor(id(), key, value, time); }

    /** Takes a backup by way of this node, for {@code restoredFrom()} of another cluster. */
    public Path backup() {
        Path file = c.workspace().freshDataFolder("backup").resolve("backup");
        Unchecked.run("no backup of " + this, () -> driver.backup(id(), file));
        return file;
    }

    /** Reads a key outside of the history, which does not know the values of a backup. */
    public Answer restored(String key) { return outsideHistory(new Request.Get(key)); }

    /** What this node itself has applied. */
    public Answer local(String key) { return outsideHistory(new Request.LocalGet(key)); }

    private Answer outsideHistory(Request request) {
        return driver.ask(id(), Api.HTTP, request, KvClient.ATTEMPT).recordedIn(c.trail().failedRequests());
    }

    /**
     * What the node itself has applied. Where that cannot be read, what a client reads that begins here, which tells as much of a node that has caught
     * up (docs/contracts/key-value.md#clauses, K9).
     */
    public Answer held(String key) { return cluster.has(Capability.PER_NODE_READ) ? local(key) : cluster.clientFrom(id()).get(key); }

    /** What one attempt by somebody comes to who talks otherwise than the cluster's clients do. It is in no history. */
    public Answer askAs(ClientTls stranger, Api api, Request request) { return driver.askAs(stranger, id(), api, request, KvClient.ATTEMPT); }

    /** What one start comes to that wants to listen where somebody else does, by the name of each port, or to keep its data where another node does. */
    public Map<String, Node.Ended> startsAt(String address) {
        Map<String, Node.Ended> all = new TreeMap<>();
        driver.listeningAt(address).forEach((port, words) -> all.put(port, process().hearWith(words, FUTILE_START)));
        return all;
    }

    public Node.Ended startWithDataOf(KvNode other) { return process().hearWith(driver.storingLike(other.id()), FUTILE_START); }

    /** Index of the last entry of its log, told to somebody who believes anybody; -1 when it does not tell. */
    public long lastLog() { return driver.lastLogAs(ClientTls.trustingAnybody(), id()); }

    /** For requests that no client would send. */
    public Http raw() { return driver.raw(id()); }

    /** Memory of its process that is in RAM, in MiB. */
    public long residentMib() {
        return Unchecked.get("this system does not tell the memory of a process", () -> OperatingSystem.here().residentMib(localPid()));
    }

    /** Descriptors that its process holds open. */
    public long openFiles() {
        return Unchecked.get("this system does not tell the descriptors of a process", () -> OperatingSystem.here().openFiles(localPid()));
    }

    private long localPid() {
        if (process().pid() < 0) throw new Skipped("inspecting " + process() + " needs a local process");
        return process().pid();
    }

    /** SIGTERM, and time to end in good order. Returns how long it took. */
    public Duration stop() {
        long from = System.nanoTime();
        stopWithin(stopLimit().multipliedBy(2));
        return Duration.ofNanos(System.nanoTime() - from);
    }

    /** Ends the process of a node that is no member any more, unless it has ended by itself. */
    public void retire() { process().stop(); }

    @Override public void awaitReady() { awaitAnswer(cluster.bounds().health()); }

    @Override public String httpUrl(String path) {
        return clientTls().scheme() + "://" + address(Api.HTTP) + path;
    }

    @Override protected ClientTls clientTls() { return cluster.config().client(); }
}
