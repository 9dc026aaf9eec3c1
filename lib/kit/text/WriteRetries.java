package kit.text;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import kit.cleanup.CommandEnd;

/** The time that a command spends on retrying writes: one minute for all its files, threads and workers. */
public final class WriteRetries {
    static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** A longer gap between two failures was not spent on waiting. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(2);

    private static volatile WriteRetries current = onConsole();
    private static volatile Consumer<String> runner = _ -> {};

    static {
        CommandEnd.thenForget(() -> current = onConsole());
    }

    private final LongSupplier clock;
    private final Consumer<String> console;
    private boolean hasFailed;
    private long lastFailureNanos;
    private long waitedNanos;

    WriteRetries(LongSupplier clock, Consumer<String> console) {
        this.clock = clock;
        this.console = console;
    }

    private static WriteRetries onConsole() {
        return new WriteRetries(System::nanoTime, line -> System.err.println(line));
    }

    /** A worker passes each failure on to its runner, which has the console, and must not wait a second minute. */
    public static void shareWith(Consumer<String> listener) {
        runner = listener;
    }

    /** Counts a failed write, and returns whether there is time left to retry it. */
    public static boolean failed(String problem) {
        runner.accept(problem);
        return current.count(problem);
    }

    synchronized boolean count(String problem) {
        if (waitedNanos >= LIMIT.toNanos()) return false;
        long now = clock.getAsLong();
        if (hasFailed && now - lastFailureNanos <= LONGEST_GAP.toNanos()) waitedNanos += now - lastFailureNanos;
        else console.accept(problem + "; retrying for up to a minute");
        hasFailed = true;
        lastFailureNanos = now;
        return waitedNanos < LIMIT.toNanos();
    }
}
