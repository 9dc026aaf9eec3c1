package deploy.remote;

import static kit.cli.CommandText.quoted;

import cluster.Node;
import deploy.NodeContext;
import deploy.Site;
import driver.Order;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kit.Result.NodeState;
import kit.SetupError;
import kit.Skipped;
import kit.Symptom;
import kit.os.ProcessTable;
import kit.text.Secrets;
import kit.verdict.HostLost;

/** A node that is started, ended and paused by scripts on a {@link Host}. A joined one runs again after the case. */
public abstract class HostedNode extends Node {
    static final String RUNS = "S";
    static final String STOPPED = "T";
    private static final long LOOK_NANOS = Duration.ofSeconds(3).toNanos();
    final Site.Plan plan;
    final int number;
    volatile Host host;
    /** The address by which other nodes know it; empty where it has none of its own. */
    volatile String ip = "";
    /** Its process, where that is on this machine and the case may look into it; else 0. */
    volatile long localPid;

    Duration stopLimit = STOP_LIMIT;
    private final boolean joined;
    private volatile int runs;
    private volatile boolean down = true;
    private volatile boolean paused;
    private volatile boolean crashed;
    private long looked = System.nanoTime();

    HostedNode(Site.Plan plan, int number, Host host, boolean joined) {
        super(plan.c(), plan.name(number), List.of(), List.of(), Map.of());
        this.plan = plan;
        this.number = number;
        this.host = host;
        this.joined = joined;
    }

    /** The script that carries out an order. @throws Skipped where there is none */
    abstract String script(Order order);

    /** {@link #RUNS}, {@link #STOPPED} or {@link ProcessTable#GONE}, by the host's word; empty if it has none. */
    abstract Optional<String> look();

    /** {@code host:port} at which clients reach one of the driver's ports. */
    abstract String at(String port);

    /** The file of its network namespace on the host; empty for the host's own. */
    String namespace() {
        return "";
    }

    /** Stands before a command that is to run as root in its network namespace. */
    final String inNetwork() {
        return "$AS_ROOT " + (namespace().isEmpty() ? "" : "nsenter --net=" + quoted(namespace()) + " ");
    }

    /** The ports at which other nodes reach it; empty if all ports of its namespace are its own. */
    List<Integer> peerPorts() {
        return List.of();
    }

    /** Brings it up, or finds it running the first time. */
    void comeUp(boolean first) {
        if (!first) give(Order.START);
    }

    /** Hands the host the script that mends a fault before the fault itself. */
    void give(Order order) {
        if (order != Order.START) plan.requireSize();
        String script = script(order);
        boolean mends = order == Order.START || order == Order.RESUME;
        if (joined && !mends) host.onUndo(id(), script(order == Order.PAUSE ? Order.RESUME : Order.START));
        host.run(script);
        if (joined && mends) host.onUndo(id(), ":");
        plan.c().trail().note(id() + ": " + order + " on " + host + ": " + script);
    }

    String logText() {
        return host.attempt(script(Order.LOGS)).text();
    }

    /** The state of a process of the host; a zombie is gone. */
    final String stateOf(String pid) {
        String letter =
                host.attempt("sed 's/.*) //; s/ .*//' /proc/" + pid + "/stat").text();
        return letter.equals(STOPPED) ? STOPPED : letter.matches("[RSDI]") ? RUNS : ProcessTable.GONE;
    }

    final Skipped no(String what) {
        return new Skipped(id() + " is already running at " + address() + ": " + what);
    }

    public NodeContext place() {
        return new HostedPlace(this);
    }

    @Override
    public String address() {
        return place().address();
    }

    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // clients ask while a start takes its time
    @Override
    public boolean isAlive() {
        return !down && !crashed;
    }

    /** Without a pid on this machine, its runs are counted below 0. */
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    @Override
    public long pid() {
        return localPid > 0 ? localPid : -runs;
    }

    @Override
    protected List<ProcessHandle> processes() {
        return ProcessHandle.of(pid())
                .filter(_ -> isAlive())
                .map(ProcessTable::withDescendants)
                .orElse(List.of());
    }

    @Override
    public String state(long run) {
        if (run != pid()) return ProcessTable.GONE;
        return look().orElseGet(() -> plan.serves(place()) ? RUNS : paused ? STOPPED : ProcessTable.GONE);
    }

    @Override
    public List<String> whereabouts() {
        return List.of(id() + "  " + address() + "  " + (down ? "ended" : paused ? "paused" : "runs"));
    }

    @Override
    public synchronized void start() {
        if (isAlive()) throw new SetupError(id() + " is already running");
        comeUp(runs == 0);
        runs++;
        crashed = false;
        is(NodeState.UP, address());
        runStepsAfterStart(); // it may have another address and network namespace now
    }

    private void is(NodeState state, String how) {
        down = state == NodeState.DEAD;
        paused = state == NodeState.PAUSED;
        plan.c().trail().nodeIs(id(), pid(), state, how);
    }

    private void change(Order order, NodeState next) {
        if (down) throw new SetupError(id() + " is not running");
        give(order);
        is(next, order.docker());
    }

    @Override
    public synchronized void kill() {
        change(Order.KILL, NodeState.DEAD);
    }

    @Override
    public synchronized void stopWithin(Duration limit) {
        if (paused) resume();
        stopLimit = limit;
        change(Order.STOP, NodeState.DEAD);
    }

    @Override
    public synchronized void pause() {
        change(Order.PAUSE, NodeState.PAUSED);
    }

    @Override
    public synchronized void resume() {
        change(Order.RESUME, NodeState.UP);
    }

    /** Fetches its log; a joined node runs afterwards. */
    @Override
    public synchronized void discard() {
        if (!host.isOpen() || runs == 0) return;
        logTail();
        if (paused) resume();
        if (joined && down) start();
    }

    @Override
    public synchronized void close() {
        if (joined && (down || paused)) discard();
        if (joined) return;
        if (!down) is(NodeState.DEAD, "removed");
        host.close();
    }

    @Override
    public synchronized boolean endedByItself() {
        if (isAlive() && host.isOpen() && System.nanoTime() - looked > LOOK_NANOS) {
            crashed = look().filter(ProcessTable.GONE::equals).isPresent();
            looked = System.nanoTime();
        }
        return crashed;
    }

    @Override
    public synchronized void requireAlive() {
        if (!down && !host.isOpen()) host.run(":"); // reports the lost connection
        if (endedByItself())
            throw SetupError.ofServer("cluster.no-node-ends-by-itself", id() + " ended by itself", logTail())
                    .showing(Symptom.NONE.onNode(id()));
    }

    @Override
    public synchronized List<String> lastWords(boolean all) {
        return crashed ? List.of(id() + " ended by itself; its last log lines:\n" + logTail()) : List.of();
    }

    @Override
    public String logTail() {
        try {
            if (host.isOpen()) Files.writeString(log(), Secrets.mask(logText()) + "\n" + AHEAD + host.aheadMs() + "\n");
            return super.logTail();
        } catch (Skipped | HostLost | IOException e) {
            return "no log: " + e.getMessage();
        }
    }

    private Skipped onlyLocal(String what) {
        return new Skipped(what + " needs a node that is a local process");
    }

    @Override
    public void becomes(List<String> line) {
        throw onlyLocal("a change of the release");
    }

    @Override
    public Set<Integer> listeningPorts() {
        throw onlyLocal("a look at open ports");
    }

    @Override
    public int runOnce(List<String> line, Duration limit) {
        throw onlyLocal("another command line");
    }

    @Override
    public Ended hearWith(List<String> more, Duration limit) {
        throw onlyLocal("another command line");
    }

    @Override
    public synchronized void interruptWithin(Duration limit) {
        throw onlyLocal("SIGINT");
    }

    @Override
    public boolean runsFor(Duration time) {
        throw onlyLocal("a wait for its end");
    }

    @Override
    public synchronized int exitCode() {
        throw onlyLocal("an exit code");
    }
}
