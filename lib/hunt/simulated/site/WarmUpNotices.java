package hunt.simulated.site;

import hunt.coverage.Coverage;
import hunt.simulated.editing.RunEditor;
import java.time.Duration;
import java.util.function.Consumer;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.SwitchListener;

/** Tells the user how far a long warm-up has got. */
final class WarmUpNotices implements SwitchListener {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(20).toNanos();

    private final Kernel kernel;
    private final RunEditor editor;
    private final Consumer<String> output;
    private long shownNanos = System.nanoTime();

    WarmUpNotices(Kernel kernel, RunEditor editor, Consumer<String> output) {
        this.kernel = kernel;
        this.editor = editor;
        this.output = output;
    }

    @Override
    public void stopped(SimThread thread) {
        if (System.nanoTime() - shownNanos < INTERVAL_NANOS) return;
        shownNanos = System.nanoTime();
        String state = editor.stepsTaken() == 0 ? "nodes are starting" : Coverage.counted(editor.stepsTaken(), "step");
        long seconds = Duration.ofNanos(kernel.now()).toSeconds();
        output.accept("warming up: %s, %d virtual s, %d system calls"
                .formatted(state, seconds, kernel.trace().calls()));
    }
}
