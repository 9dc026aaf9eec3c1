package fault;

import cluster.LossyDisk;
import cluster.LossyDisks;
import cluster.Node;
import cluster.OlderRelease;
import cluster.Wait;
import cluster.Wait.Seen;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kit.Case;
import kit.SetupError;

/** One node of a cluster as a case breaks it: its process is ended or paused, each with proof, until it answers again. */
public class BreakableNode {
    protected final Case c;
    protected final Node process;
    private final BooleanSupplier answers;
    /** What took the process away, until a new one answers; null while there is nothing of the kind. */
    private Injected down;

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

    public boolean runs() {
        return process.isAlive();
    }

    /** SIGKILL; returns when the process is gone. An error if it is not there. */
    public void kill() {
        down = new Kill(process, answers).in(c);
    }

    /** Its machine loses power: the process is gone at once, and with it what it did not fsync. Of a cluster on {@link LossyDisks}. */
    public void losePower() {
        down = new PowerLoss(process, lossyDisk(), answers).in(c);
    }

    /** From its first start on, it runs the release before the one that is judged. */
    public void begin(OlderRelease release) {
        newer = process.command();
        older = release.line().apply(newer);
        process.becomes(older);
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

    private void change(List<String> line, Duration limit, Supplier<String> runs) {
        if (line == null)
            throw new SetupError(process.id() + " has one release only; a case asks for two by upgradable()");
        down = new ReleaseChange(process, line, limit, runs, answers).in(c);
        process.start();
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

    private LossyDisk lossyDisk() {
        return LossyDisks.of(c, process.id());
    }

    /** SIGTERM, and time to end in good order. @param limit after which it is killed */
    public void stopWithin(Duration limit) {
        down = new Stop(process, limit, answers).in(c);
    }

    /** SIGINT, as Ctrl-C gives it, and time to end in good order. */
    public void interruptWithin(Duration limit) {
        down = new Interrupt(process, limit, answers).in(c);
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
    }

    /** Whether it was started again, and its answer is not awaited yet. */
    public boolean returns() {
        return down != null && runs();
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
        if (down != null) down.undo();
        down = null;
    }
}
