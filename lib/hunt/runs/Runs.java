package hunt.runs;

import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Simulates orders in parallel, each from the checkpoint after the warm-up. */
public interface Runs {
    /** The number of runs at once. */
    int size();

    /**
     * Cancelling the result drops the run or breaks it off. After Ctrl-C, all results are cancelled.
     *
     * @param keepsFiles decides, on another thread, whether the run's files and its saved simulation are kept
     */
    CompletableFuture<Run> submit(Order order, Predicate<Run> keepsFiles);

    /** Deletes the files that were kept. */
    void discard(Run run);
}
