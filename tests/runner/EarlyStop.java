package runner;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kit.TextFile;
import kit.Unchecked;

/** Stops a case that goes on after a check has failed: under a defect, each later check may wait for its time-out. */
final class EarlyStop implements AutoCloseable {
    /** A stopped case takes its worker with it, and a new one costs about this much. */
    static final Duration GRACE = Duration.ofSeconds(4);

    private static final Duration LOOK = Duration.ofMillis(500);
    private final Thread watch;

    EarlyStop(Path caseLog, Duration grace, Runnable stop) {
        watch = Thread.startVirtualThread(() -> Unchecked.await(() -> {
            while (!hasFailure(caseLog)) Thread.sleep(LOOK);
            Thread.sleep(grace);
            stop.run();
        }));
    }

    private static boolean hasFailure(Path caseLog) {
        return Unchecked.orElse(List.<String>of(), () -> TextFile.lines(caseLog)).stream()
                .anyMatch(line -> line.startsWith("FAILED ", line.indexOf(' ') + 1));
    }

    @Override
    public void close() {
        watch.interrupt();
        Unchecked.await(watch::join);
    }
}
