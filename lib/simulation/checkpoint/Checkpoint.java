package simulation.checkpoint;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import simulation.kernel.Kernel;
import simulation.kernel.NotRestorable;
import simulation.kernel.SimThread;

/** A moment of a simulation, from which any number of independent runs can start, also in parallel. */
public final class Checkpoint implements AutoCloseable {
    private final long seed;
    private final Duration time;
    private final String hash;
    private final PageFile pages = new PageFile();
    private Optional<Image> image = Optional.empty();
    private Optional<String> obstacle = Optional.empty();

    private Checkpoint(Kernel kernel, SimThread caller) {
        seed = kernel.seed();
        time = Duration.ofNanos(kernel.now());
        hash = kernel.trace().hash();
        try {
            image = Optional.of(new Image(kernel, caller, pages));
        } catch (NotRestorable | IOException | UncheckedIOException e) {
            discardImage(e.getMessage());
        } finally {
            if (image.isEmpty()) pages.close();
        }
    }

    /** Stops the run at its request for a checkpoint, and gives that to the receiver. */
    public static void take(Kernel kernel, Consumer<Checkpoint> receiver) {
        Obstacles.watch(kernel);
        CheckpointCall.install(kernel, caller -> {
            receiver.accept(new Checkpoint(kernel, caller));
            kernel.stop("the run has reached its checkpoint");
        });
    }

    public Duration time() {
        return time;
    }

    /** Names the state that cannot be restored. Each run then repeats the warm-up. */
    public Optional<String> obstacle() {
        return obstacle;
    }

    /** Makes the reason its obstacle. No run may be in progress. */
    public void discardImage(String reason) {
        obstacle = Optional.of(reason);
        image = Optional.empty();
        pages.close();
    }

    /** A kernel without families, whose run gets to this moment and then follows the seed. */
    public Kernel newKernel(long runSeed) {
        if (image.isEmpty()) return kernelWithWarmUp(runSeed);
        var kernel = new Kernel(runSeed);
        kernel.clock().advance(time.toNanos());
        image.get().install(kernel);
        CheckpointCall.install(kernel, _ -> kernel.trace().note("warm-up", HexFormat.fromHexDigitsToLong(hash)));
        return kernel;
    }

    private Kernel kernelWithWarmUp(long runSeed) {
        var kernel = new Kernel(seed);
        CheckpointCall.install(kernel, _ -> {
            if (!kernel.trace().hash().equals(hash))
                kernel.fail("the repeated warm-up differs from the first, so the run would not be repeatable");
            kernel.reseed(runSeed);
        });
        return kernel;
    }

    /** Frees the memory. No run may start afterwards. */
    @Override
    public void close() {
        pages.close();
    }
}
