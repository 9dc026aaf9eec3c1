package kit.cleanup;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kit.Unchecked;

/**
 * The end of a command with its exit code. The JVM ends, too, unless it stays for the next one: then this is thrown.
 */
public final class CommandEnd extends Error {
    private static volatile boolean stays;
    private static final List<Runnable> FORGETTING = new CopyOnWriteArrayList<>();
    private final int exitCode;

    private CommandEnd(int exitCode) {
        super("exit code " + exitCode, null, false, false);
        this.exitCode = exitCode;
    }

    /** Told once, by a JVM that stays. */
    public static void returnsHere() {
        stays = true;
    }

    /** Whether this JVM stays. */
    public static boolean jvmStays() {
        return stays;
    }

    /** Does not return. */
    public static void with(int exitCode) {
        if (stays) throw new CommandEnd(exitCode);
        System.exit(exitCode);
    }

    /** For what the kit finds out once and uses for as long as a command runs: the next one must ask again. */
    public static void thenForget(Runnable forget) {
        FORGETTING.add(forget);
    }

    /** Called by a JVM that stays. */
    public static void forget() {
        FORGETTING.forEach(Runnable::run);
    }

    /** Waits for the end of a JVM that shuts down: its hook concludes, which this thread must not do a second time. */
    public static void await() {
        Unchecked.await(Thread.currentThread()::join);
    }

    /** Does nothing while the JVM shuts down. */
    public static void removeHook(Thread hook) {
        Unchecked.orElse(
                false, IllegalStateException.class, () -> Runtime.getRuntime().removeShutdownHook(hook));
    }

    /** Whether the JVM shuts down, as after Ctrl-C or SIGTERM. It then refuses any change of its hooks. */
    public static boolean isShuttingDown() {
        return Unchecked.orElse(
                true,
                IllegalStateException.class,
                () -> Runtime.getRuntime().removeShutdownHook(Thread.currentThread()));
    }

    public int exitCode() {
        return exitCode;
    }
}
