package simulation;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import kit.simulated.Simulator;
import simulation.checkpoint.Checkpoint;
import simulation.kernel.Command;
import simulation.kernel.Ending;
import simulation.kernel.Kernel;
import simulation.kernel.KernelRun;
import simulation.kernel.Trace;
import simulation.machine.Sandbox;
import simulation.machine.SandboxSpec;
import simulation.machine.SandboxUnavailable;

/** Runs a command with all its descendants deterministically: the same seed and inputs give the same run. */
public final class Simulation {
    private static final Duration DEFAULT_SPIN_LIMIT = Duration.ofSeconds(10);

    private static volatile boolean hasWorked;

    private final SandboxSpec spec;
    private final Optional<Sandbox> givenSandbox;
    private final List<Consumer<Kernel>> extensions = new ArrayList<>();
    private final List<Consumer<Kernel>> resumeActions = new ArrayList<>();
    private Optional<Checkpoint> origin = Optional.empty();
    private String reply = "";
    private long seed;
    private OutputStream output = OutputStream.nullOutputStream();
    private Optional<Path> callLog = Optional.empty();
    private Duration spinLimit = DEFAULT_SPIN_LIMIT;
    private volatile boolean isCancelled;

    private Simulation(SandboxSpec spec, Optional<Sandbox> givenSandbox) {
        this.spec = spec;
        this.givenSandbox = givenSandbox;
    }

    public static Simulation of(List<String> command) {
        return of(new SandboxSpec(command));
    }

    /** Each run gets a new sandbox, which is discarded afterwards. */
    public static Simulation of(SandboxSpec spec) {
        return new Simulation(spec, Optional.empty());
    }

    /** The sandbox serves for one run. The caller may read its files afterwards, and closes it. */
    public static Simulation in(Sandbox sandbox) {
        return new Simulation(sandbox.spec(), Optional.of(sandbox));
    }

    public Simulation seed(long given) {
        seed = given;
        return this;
    }

    /** The stream gets the standard output and error during the run, on the simulator's thread. It is not closed. */
    public Simulation output(OutputStream stream) {
        output = stream;
        return this;
    }

    /** Writes a {@link simulation.kernel.CallLog}, which does not change the run. */
    public Simulation callLog(Path file) {
        callLog = Optional.of(file);
        return this;
    }

    /** The CPU time that a thread may use between two emulated calls. After half of it, the thread is paused. */
    public Simulation spinLimit(Duration limit) {
        spinLimit = limit;
        return this;
    }

    /** The extension may register handlers, services and listeners, after those of the families. */
    public Simulation install(Consumer<Kernel> extension) {
        extensions.add(extension);
        return this;
    }

    /**
     * Starts at the checkpoint, whose request gets this reply. The sandbox must have the warm-up's specification. If
     * there is an {@linkplain Checkpoint#obstacle obstacle}, the extensions see the warm-up again.
     */
    public Simulation resume(Checkpoint checkpoint, String givenReply) {
        origin = Optional.of(checkpoint);
        reply = givenReply;
        return this;
    }

    /** The action runs just before the reply of {@link #resume}. It is too late for handlers and trace listeners. */
    public Simulation onResume(Consumer<Kernel> action) {
        resumeActions.add(action);
        return this;
    }

    /** Simulates a shell. Returns why that does not work, with the remedy. */
    public static Optional<String> unavailable() {
        return failedTrial().map(Outcome::reason);
    }

    /** As {@link #unavailable}, if the cause is the machine, and not an interrupt or a fault of the simulator. */
    public static Optional<String> missingPrerequisite() {
        return failedTrial().filter(it -> it.ending() == Ending.UNAVAILABLE).map(Outcome::reason);
    }

    private static Optional<Outcome> failedTrial() {
        if (hasWorked) return Optional.empty();
        Outcome trial = of(List.of("/bin/sh", "-c", ":")).run();
        hasWorked = trial.ending() == Ending.EXITED;
        return hasWorked ? Optional.empty() : Optional.of(trial);
    }

    /** Ends the run soon, from any thread. So does an interrupt of the thread in {@link #run}. */
    public void cancel() {
        isCancelled = true;
    }

    /** Returns when the command has ended or cannot go on. All its descendants are dead by then. */
    public Outcome run() {
        return runWith(kernel -> {
            if (origin.isPresent()) kernel.serve(Simulator.CHECKPOINT_REQUEST, (_, _, _) -> answerCheckpoint(kernel));
        });
    }

    /** As {@link #run}, but a call of {@link Simulator#checkpoint} ends it as {@link Ending#STOPPED}. */
    public WarmUp runToCheckpoint() {
        if (origin.isPresent()) throw new IllegalStateException("a resumed run cannot have a further checkpoint");
        var taken = new AtomicReference<Checkpoint>();
        Outcome outcome = runWith(kernel -> Checkpoint.take(kernel, taken::set));
        Optional<Checkpoint> checkpoint = Optional.ofNullable(taken.get());
        checkpoint.filter(it -> it.obstacle().isEmpty()).ifPresent(this::tryToRestore);
        return new WarmUp(outcome, checkpoint);
    }

    /** Some obstacles, such as a missing feature of Linux, show only in an attempt. */
    private void tryToRestore(Checkpoint checkpoint) {
        Outcome trial = of(spec).resume(checkpoint, "")
                .onResume(kernel -> kernel.stop("restored"))
                .run();
        if (trial.ending() != Ending.STOPPED)
            checkpoint.discardImage(trial.reason().lines().findFirst().orElse("the restored command ends at once"));
    }

    private String answerCheckpoint(Kernel kernel) {
        byte[] bytes = reply.getBytes(StandardCharsets.UTF_8);
        kernel.trace().note("checkpoint reply", bytes, 0, bytes.length);
        resumeActions.forEach(it -> it.accept(kernel));
        return reply;
    }

    private Outcome runWith(Consumer<Kernel> checkpointService) {
        Sandbox started;
        try {
            started = givenSandbox.orElseGet(() -> Sandbox.start(spec));
        } catch (SandboxUnavailable e) {
            return new Outcome(Ending.UNAVAILABLE, -1, e.getMessage(), "", Duration.ZERO, 0);
        }
        try {
            return runIn(started, checkpointService);
        } finally {
            if (givenSandbox.isEmpty()) started.close();
        }
    }

    private Outcome runIn(Sandbox box, Consumer<Kernel> checkpointService) {
        Kernel kernel = origin.map(it -> it.newKernel(seed)).orElseGet(() -> new Kernel(seed));
        var command = new Command(box.command(), box.environment(), box.directory(), output);
        try (var run = new KernelRun(kernel, command, spinLimit)) {
            callLog.ifPresent(run::logCallsTo);
            kernel.provide(Sandbox.class, box);
            Families.install(kernel);
            extensions.forEach(it -> it.accept(kernel));
            checkpointService.accept(kernel);
            run.run(box.initPid(), () -> isCancelled);
            Trace trace = kernel.trace();
            Duration time = Duration.ofNanos(kernel.now());
            return new Outcome(run.ending(), run.exitCode(), run.reason(), trace.hash(), time, trace.calls());
        }
    }
}
