package hunt.simulated.site;

import hunt.runs.Order;
import hunt.runs.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import kit.Case;
import kit.SetupError;
import simulation.checkpoint.Checkpoint;
import simulation.machine.SandboxSpec;
import simulation.machine.SandboxUnavailable;

/** Simulates the warm-up of a case that hunts, and then any number of runs from its checkpoint, also in parallel. */
public final class HuntedCase implements AutoCloseable {
    private final SimulatedCase c;
    private final SandboxSpec spec;
    private final Map<String, String> replies = new ConcurrentHashMap<>();
    private volatile Optional<RunSimulation> warmUp = Optional.empty();
    private volatile Predicate<Order> isTimeOver = _ -> false;

    /**
     * A run that is to be simulated.
     *
     * @param listener gets the announcements of the simulated JVM
     */
    public record Request(
            String name, Order order, Predicate<Run> keepsFiles, RealTimeLimit limit, Optional<Case.Host> listener) {}

    public HuntedCase(SimulatedCase c) throws IOException {
        this(c, InnerJvm.prepare(c));
    }

    private HuntedCase(SimulatedCase c, SandboxSpec spec) {
        this.c = c;
        this.spec = spec;
    }

    /** The same case before its warm-up. */
    public HuntedCase fresh() {
        return new HuntedCase(c, spec);
    }

    /** A drawn run heals and checks soon after this becomes true. Its order then has that edit. */
    public void endFaultsWhen(Predicate<Order> condition) {
        isTimeOver = condition;
    }

    /** The first request must be for the warm-up. */
    public Run run(Request request) {
        try (var outerWork = new OuterWork(c.repository(), request.limit(), replies)) {
            while (true) {
                var simulation =
                        new RunSimulation(c, request, outerWork, warmUp, () -> isTimeOver.test(request.order()));
                Optional<Run> run = simulation.runIn(spec);
                if (run.isEmpty()) continue;
                if (warmUp.isEmpty()) warmUp = Optional.of(simulation);
                return run.get();
            }
        } catch (SandboxUnavailable e) {
            throw new SetupError(c.noVerdict(e.getMessage()));
        }
    }

    /** Whether the case has come to its verdict without a search, as one with given steps does. */
    public boolean hasEndedWithoutHunt() {
        return warmUp.filter(RunSimulation::hasEndedWithoutHunt).isPresent();
    }

    public Optional<Checkpoint> checkpoint() {
        return warmUp.flatMap(RunSimulation::checkpoint);
    }

    /** Exists only with {@code --keep-artifacts}. */
    public static Path callLog(Path folder, String run) {
        return folder.resolve(RunFiles.ofRun(run, Attempts.CALL_LOG));
    }

    @Override
    public void close() {
        checkpoint().ifPresent(Checkpoint::close);
    }
}
