package kit.pause;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kit.Case;
import kit.Result.Failure;
import kit.Running;
import kit.Unchecked;
import kit.UsageError;

/** The pauses of one case, one at a time: those of {@code c.pause()}, and that of {@code --pause-on-failure}. */
public final class Pauses {
    /** Set for the thread that pauses, and so for those that run the lines of its shell. */
    private static final InheritableThreadLocal<PauseShell> SHELL_OF_THREAD = new InheritableThreadLocal<>();

    private final Case c;
    private final TerminalLender lender;
    private final Supplier<List<Running>> servers;
    private final Semaphore running = new Semaphore(1);
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private final AtomicReference<String> dueFailure = new AtomicReference<>();
    private volatile PauseShell shell;

    /** Gives a case the terminal for a while, and writes nothing there meanwhile. */
    @FunctionalInterface
    public interface TerminalLender {
        /** Returns false if there is no terminal. */
        boolean lend(Consumer<Terminal> borrower);
    }

    public Pauses(Case c, TerminalLender lender, Supplier<List<Running>> servers) {
        this.c = c;
        this.lender = lender;
        this.servers = servers;
    }

    /** Throws a {@link UsageError} for {@code --pause-on-failure} without a terminal. */
    public static void requireTerminal() {
        if (Terminal.ofCommand().isEmpty())
            throw new UsageError("--pause-on-failure needs a terminal for both input and output");
    }

    /** For {@code c.pause()}. The place is like " at 090_mine.java:12". */
    public void pause(String place) {
        if (!isInShell() && !opens("Paused" + place + "."))
            throw new UsageError("c.pause()" + place + " needs a terminal for both input and output: remove the call,"
                    + " or run the case in a terminal, without --simulate");
    }

    /** Makes a pause due, if this is the first failure. */
    public void failed(String description) {
        if (c.options().pauseOnFailure() && !isInShell() && !hasFailed.getAndSet(true)) dueFailure.set(description);
    }

    /** Takes the pause that {@link #failed} has made due. The caller must hold no lock of the case. */
    public void pauseIfDue() {
        String failure = dueFailure.getAndSet(null);
        if (failure != null) opens("Paused at the first failure:\n" + failure);
    }

    /** Holds the case's other threads at their next check, so that they do not close its cluster. */
    public void awaitResume() {
        if (shell == null || isInShell()) return;
        running.acquireUninterruptibly();
        running.release();
    }

    public void checked(String id, Optional<Failure> failure) {
        if (isInShell()) SHELL_OF_THREAD.get().checked(id, failure);
    }

    /** Whether this thread runs a line of the open shell. */
    public boolean isInShell() {
        PauseShell open = shell;
        return open != null && open.equals(SHELL_OF_THREAD.get());
    }

    private boolean opens(String reason) {
        running.acquireUninterruptibly();
        DeadlineClock.Stop stop = DeadlineClock.stop();
        try {
            shell = ServiceLoader.load(PauseShell.class, PauseShell.class.getClassLoader())
                    .findFirst()
                    .orElseThrow();
            SHELL_OF_THREAD.set(shell);
            return lender.lend(terminal -> {
                c.trail().note("paused");
                Unchecked.run("cannot open JShell", () -> shell.open(c, reason, servers.get(), terminal));
                c.trail().note("resumed");
            });
        } finally {
            SHELL_OF_THREAD.remove();
            shell = null;
            stop.end();
            running.release();
        }
    }
}
