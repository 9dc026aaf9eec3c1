package simulation.checkpoint;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;

/** A moment of a simulation, from which any number of independent runs can start, also in parallel. */
public final class Checkpoint implements AutoCloseable {
    private final long seed;
    private final Duration time;
    private final String hash;
    private Optional<String> obstacle = Optional.of("processes are running");

    private Checkpoint(Kernel kernel, SimThread caller) {
        seed = kernel.seed();
        time = Duration.ofNanos(kernel.now());
        hash = kernel.trace().hash();
    }

    /** Stops the run at its request for a checkpoint, and gives that to the receiver. */
    public static void take(Kernel kernel, Consumer<Checkpoint> receiver) {
        CheckpointCall.install(kernel, caller -> {
            receiver.accept(new Checkpoint(kernel, caller));
            kernel.stop("the run has reached its checkpoint");
        });
    }

    public Duration time() {
        return time;
    }

    /** The hash of the trace up to this moment. */
    public String hash() {
        return hash;
    }

    /** Names the state that cannot be restored. Each run then repeats the warm-up. */
    public Optional<String> obstacle() {
        return obstacle;
    }

    /** A kernel without families, whose run gets to this moment and then follows the seed. */
    public Kernel newKernel(long runSeed) {
        var kernel = new Kernel(seed);
        CheckpointCall.install(kernel, _ -> {
            if (!kernel.trace().hash().equals(hash))
                kernel.refuse("the repeated warm-up differs from the first, so the run would not be repeatable");
            kernel.reseed(runSeed);
        });
        return kernel;
    }

    /** Frees the memory. No run may start afterwards. */
    @Override
    public void close() {}
}
