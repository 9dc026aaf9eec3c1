package fault;

import cluster.LossyDisk;
import cluster.LossyDisks;
import cluster.Node;
import cluster.NodeStart;
import cluster.OlderRelease;
import cluster.Wait;
import cluster.Wait.Seen;
import http.OkHttpClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kit.Case;
import kit.SetupError;
import okhttp3.OkHttpClient;
import tls.ClientTls;

/** One node of a cluster as a case breaks it: its process is ended or paused, each with proof, until it answers again. */
public class BreakableNode {
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(15);
    private static final Set<Integer> EXIT_CODES_OF_MEMORY_FAULTS = Set.of(132, 136, 139);

    protected final Case c;
    protected final Node process;
    private final BooleanSupplier answers;
    /** The faults that took its process away since it last answered. */
    private final List<Injected> down = new CopyOnWriteArrayList<>();

    private volatile Optional<String> missOfLastEnd = Optional.empty();
    private volatile boolean hasJustAnswered;
    private Injected pause;
    /** Command lines of the release that is judged, and of the one before; null where there is one only. */
    private List<String> newer;

    private List<String> older;

    /** @param answers whether the node answers a request now */
    public BreakableNode(Case c, Node process, BooleanSupplier answers) {
        this.c = c;
        this.process = process;
        this.answers = answers;
    }

    /** For a kind of node that overrides {@link #answers}. */
    protected BreakableNode(Case c, Node process) {
        this.c = c;
        this.process = process;
        answers = this::answers;
    }

    protected boolean answers() {
        return answers.getAsBoolean();
    }

    public Node process() {
        return process;
    }

    /** The file of all that it has printed, over all its starts. */
    public Path log() {
        return process.log();
    }

    /** The URL of a path on its first port, such as {@code httpUrl("/health")}. */
    public String httpUrl(String path) {
        return clientTls().scheme() + "://" + process.address() + path;
    }

    /** OkHttp's own client for {@link #httpUrl}, with the node's TLS settings. It is closed at the end of the case. */
    public OkHttpClient okHttp() {
        Duration timeout = c.options().requestTimeout(REQUEST_LIMIT);
        OkHttpClient client = OkHttpClients.of(process.id(), clientTls(), timeout, c.trail());
        c.<AutoCloseable>closeAtEnd(() -> OkHttpClients.close(client));
        return client;
    }

    protected ClientTls clientTls() {
        return ClientTls.PLAIN;
    }

    public boolean runs() {
        return process.isAlive();
    }

    /** SIGKILL; returns when the process is gone. An error if it is not there. */
    public void kill() {
        endBy(new Kill(process, this::answersAgain));
    }

    /**
     * Holds the next thread that calls this function, and kills the node after that time
     * (docs/reference/failpoints.md).
     */
    public void killAt(String function, Duration hold) {
        new Failpoint(process, function, 1, hold, this::kill).await(c);
    }

    /** Holds the next thread that calls this function for that time. Returns when it continues. */
    public void delayAt(String function, Duration hold) {
        new Failpoint(process, function, 1, hold, () -> {}).await(c);
    }

    /** Takes an action, such as a partition, while the next thread that calls this function is held. */
    public void whenAt(String function, Runnable action) {
        new Failpoint(process, function, 1, Duration.ZERO, action).await(c);
    }

    /** Its machine loses power: the process is gone at once, and with it what it did not fsync. Of a cluster on {@link LossyDisks}. */
    public void losePower() {
        endBy(new PowerLoss(process, lossyDisk(), this::answersAgain));
    }

    /** From its first start on, it runs the release before the one that is judged. */
    public void begin(OlderRelease release) {
        newer = process.restartCommand();
        older = release.line().apply(newer);
        process.becomes(release.line().apply(process.command()));
        process.restartsBy(older);
    }

    /** Ends it in good order, and starts it again as the release that is judged; it may not answer yet. @param runs what the node says that it runs */
    public void upgrade(Duration limit, Supplier<String> runs) {
        change(newer, limit, runs);
    }

    /** The node runs the release that is judged from its next start on. */
    public void becomesNewer() {
        process.becomes(newer);
    }

    /** The way back. */
    public void downgrade(Duration limit, Supplier<String> runs) {
        change(older, limit, runs);
    }

    /** Stops it in good order, starts it as the release under test with the same data, and waits until it answers. */
    public void upgrade() {
        upgrade(stopLimit(), this::version);
        awaitReady();
    }

    /** As {@link #upgrade()}, back to the older release. */
    public void downgrade() {
        downgrade(stopLimit(), this::version);
        awaitReady();
    }

    /** Stops it in good order; its next start is as the release under test. */
    public void stopForUpgrade() {
        stopAndBecome(newer, stopLimit(), this::version);
    }

    /** For a second object of the same process. */
    protected final void takeReleasesOf(BreakableNode other) {
        newer = other.newer;
        older = other.older;
    }

    /** Whether it runs the older of two releases. */
    public boolean isUpgradable() {
        return process.restartCommand().equals(older);
    }

    /** What the node says that it runs. */
    protected String version() {
        return OlderRelease.programOf(process);
    }

    private void change(List<String> line, Duration limit, Supplier<String> runs) {
        stopAndBecome(line, limit, runs);
        process.start();
    }

    private void stopAndBecome(List<String> line, Duration limit, Supplier<String> runs) {
        if (line == null)
            throw new SetupError(process.id() + " has only one release; call upgradable() in the case to get two");
        endBy(new ReleaseChange(process, line, limit, runs, this::answersAgain));
    }

    /** Nothing more fits on its disk, until that is undone, at the end of the block or the case. */
    public Injected fillDisk() {
        return fillDisk(0);
    }

    /** As {@link #fillDisk()}, with room for so many bytes: small writes succeed, and a large one breaks off. */
    public Injected fillDisk(int room) {
        return new FullDisk(lossyDisk(), room).in(c);
    }

    /** Each fsync on its disk takes so much longer. */
    public Injected slowDisk(Duration longer) {
        return new SlowDisk(lossyDisk(), longer).in(c);
    }

    /** Its clock is so much ahead, and gains so much of each second, until that is undone, at the end of the block or the case. */
    public Injected clock(Duration ahead, double gain) {
        return new WrongClock(process, ahead, gain, answers).in(c);
    }

    /** As above, for a clock that neither gains nor loses; less than nothing puts it behind. */
    public Injected clock(Duration ahead) {
        return clock(ahead, 0);
    }

    /** Its disk, if that can lose power. */
    public Optional<LossyDisk> findLossyDisk() {
        return LossyDisks.find(c, process.id());
    }

    private LossyDisk lossyDisk() {
        return LossyDisks.of(c, process.id());
    }

    /** SIGTERM, and time to end in good order. @param limit after which it is killed */
    public void stopWithin(Duration limit) {
        endBy(new Stop(process, limit, this::answersAgain));
    }

    /** Stops it in good order, within {@link #stopLimit}. */
    public void shutDown() {
        stopWithin(stopLimit());
    }

    /** The time that it gets to stop in good order. */
    public Duration stopLimit() {
        return Node.STOP_LIMIT;
    }

    /** Until its next start, it may exit or restart its own processes, as on a disk that fails. */
    public void mayCrash() {
        process.mayExit();
    }

    /** After {@link #mayCrash}: a failing call explains an exit or an abort, but no SIGILL, SIGFPE or SIGSEGV. */
    public void requireNoMemoryFault() {
        if (runs() || process.pid() <= 0 || !EXIT_CODES_OF_MEMORY_FAULTS.contains(process.exitCode())) return;
        process.mustRun();
        process.requireAlive();
    }

    /** Injects a fault that ends its process, and lasts until a new one answers. */
    protected void endBy(Fault fault) {
        Injected end = fault.in(c);
        missOfLastEnd = end.miss();
        down.add(end);
    }

    /** Why the fault that last ended its process did not hit the server, as a power loss on an unused disk does not. */
    public Optional<String> missOfLastEnd() {
        return missOfLastEnd;
    }

    /** SIGINT, as Ctrl-C gives it, and time to end in good order. */
    public void interruptWithin(Duration limit) {
        endBy(new Interrupt(process, limit, this::answersAgain));
    }

    /** SIGSTOP, until {@link #resume}, or the end of the block or the case. */
    public Injected pause() {
        return pause = new Pause(process, answers).in(c);
    }

    /** SIGCONT; returns when the node answers again. */
    public void resume() {
        if (pause == null) throw new SetupError(process.id() + " is not paused");
        release();
    }

    /** As {@link #resume}, where it is paused. */
    public void release() {
        if (pause != null) pause.undo();
        pause = null;
    }

    /** Starts the process again, with the same addresses, data and command line; kills it first if it runs. It may not answer yet. */
    public void relaunch() {
        if (runs()) kill();
        process.start();
        down.forEach(Injected::lifted);
    }

    /** As {@link #restart}, without the wait: for nodes that need each other. */
    public void launch() {
        relaunch();
    }

    /** Starts the process again as {@link #relaunch} does, and waits until it answers. */
    public void restart() {
        launch();
        awaitReady();
    }

    /** Waits until it answers, for as long as its kind of server may take. */
    public void awaitReady() {
        awaitAnswer(START_LIMIT);
    }

    /** Whether it runs and answers now. */
    public boolean isReady() {
        return runs() && answers();
    }

    /** Whether it was started again, and its answer is not awaited yet. */
    public boolean returns() {
        return !down.isEmpty() && runs();
    }

    /** Waits until the process that was started answers. What took the former one away is undone then. */
    public void awaitAnswer(Duration limit) {
        c.settingUp(() -> Wait.until(
                process.id() + " answers",
                limit,
                process,
                () -> answers.getAsBoolean() ? Seen.done(true) : Seen.notYet("no answer")));
        isBack();
    }

    /** It was seen to answer: as after {@link #awaitAnswer}. */
    public void isBack() {
        process.pendingStarts().forEach(NodeStart::end);
        List<Injected> ended = List.copyOf(down);
        down.removeAll(ended);
        try {
            for (Injected end : ended) {
                end.undo();
                hasJustAnswered = true;
            }
        } finally {
            hasJustAnswered = false;
        }
    }

    /** One answer is the witness for all ends that came before it. */
    private boolean answersAgain() {
        return hasJustAnswered || answers.getAsBoolean();
    }
}
