package hunt.simulated.command;

import hunt.simulated.site.SavedRun;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kit.Case;
import kit.Patience;
import kit.SetupError;
import kit.Unchecked;
import kit.simulated.Simulator;
import org.apache.commons.lang3.ObjectUtils;
import org.apache.commons.lang3.exception.ExceptionUtils;
import probe.AgentJar;
import simulation.Outcome;
import simulation.Simulation;
import simulation.kernel.BusyThreads;
import simulation.kernel.Ending;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.SwitchListener;
import simulation.kernel.ThreadReport;
import simulation.machine.MachineCalls;
import simulation.machine.Sandbox;
import simulation.machine.SandboxSpec;
import simulation.machine.SandboxUnavailable;
import simulation.net.Network;
import simulation.threads.HoldStories;
import simulation.threads.Holds;
import simulation.threads.JvmTraps;
import simulation.threads.SiteTraps;
import simulation.threads.ThreadPlan;

/** Simulates programs under given plans, on all cores. */
final class SeedRunner implements AutoCloseable {
    private static final int MAX_OUTPUT_BYTES = 32 << 20;
    private static final Duration FIRST_REAL_LIMIT = Duration.ofMinutes(10);
    private static final Duration LEAST_REAL_LIMIT = Duration.ofSeconds(30);
    /** A run may take so many times the real time of its program's slowest one. */
    private static final int LIMIT_PER_SLOWEST = 20;
    /** A program in which no thread has computed for so long is not paused, so its seed alone decides each run. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Case c;
    private final CommandHunt.Settings settings;
    private final Build build;
    private final ExecutorService threads;
    private final Set<Simulation> running = ConcurrentHashMap.newKeySet();
    private final Map<TestProgram, Duration> slowest = new ConcurrentHashMap<>();
    private final Set<TestProgram> busyPrograms = ConcurrentHashMap.newKeySet();
    /** By program and number of CPUs. */
    private final Map<List<Object>, SandboxSpec> specs = new ConcurrentHashMap<>();

    private volatile boolean isInterrupted;

    record Job(TestProgram program, ThreadPlan plan) {}

    SeedRunner(Case c, CommandHunt.Settings settings, Build build) {
        this.c = c;
        this.settings = settings;
        this.build = build;
        threads = Executors.newFixedThreadPool(
                settings.jobs(), Thread.ofPlatform().daemon().name("seeds-", 1).factory());
    }

    /** Keeps all cores busy for as long as there are jobs. The receiver gets each run on this thread. */
    void runAll(Supplier<Optional<Job>> jobs, Consumer<SeedRun> receiver) {
        var service = new ExecutorCompletionService<SeedRun>(threads);
        int open = 0;
        while (true) {
            Optional<Job> next = open < settings.jobs() ? jobs.get() : Optional.empty();
            if (next.isPresent()) {
                var _ = service.submit(() -> run(next.get(), false));
                open++;
            } else if (open-- == 0) return;
            else receiver.accept(takeEnded(service));
        }
    }

    private static SeedRun takeEnded(ExecutorCompletionService<SeedRun> service) {
        Future<SeedRun> ended = Unchecked.get(service::take);
        if (ended.state() == Future.State.FAILED) throw ExceptionUtils.asRuntimeException(ended.exceptionNow());
        return ended.resultNow();
    }

    /**
     * Real time decides where a busy thread is first paused. So a run that failed with new pauses is repeated with
     * exactly those, and is undecided if it then passes. Throws a {@link CancellationException} after Ctrl-C.
     */
    SeedRun run(Job job, boolean withDetails) {
        SeedRun first = runOnce(job, withDetails);
        if (job.plan.pauses() != null || first.plan().pauses().isEmpty()) return first;
        busyPrograms.add(job.program);
        return first.failures().isEmpty()
                ? first
                : runOnce(new Job(job.program, first.plan()), withDetails).asRepetitionOf(first);
    }

    private SeedRun runOnce(Job job, boolean withDetails) {
        try (Sandbox box =
                Sandbox.start(specs.computeIfAbsent(List.of(job.program, job.plan.cpus()), _ -> specOf(job)))) {
            var output = new ByteArrayOutputStream() {
                @Override
                public synchronized void write(byte[] bytes, int offset, int length) {
                    if (count < MAX_OUTPUT_BYTES) super.write(bytes, offset, length);
                }
            };
            var agent = new AgentJar(c.repository().root());
            var outside = new OutsideCalls();
            var kernel = new AtomicReference<Kernel>();
            var stories = new AtomicReference<HoldStories>();
            Simulation simulation = Simulation.in(box)
                    .seed(job.plan.seed())
                    .output(output)
                    .install(it -> {
                        kernel.set(it);
                        outside.install(it);
                        it.get(Network.class).router().deliverAtOnce();
                        limitVirtualTime(it);
                        if (job.plan.pauses() == null)
                            it.get(BusyThreads.class)
                                    .pauseAfter(busyPrograms.contains(job.program) ? Duration.ZERO : PATIENCE);
                        it.get(JvmTraps.class).follow(job.plan, agent);
                        SiteTraps traps = job.plan.install(it);
                        if (withDetails) stories.set(new HoldStories(it, traps));
                    });
            Outcome outcome = runInTime(simulation, job.program);
            Optional<SeedRun.Details> details = Optional.ofNullable(stories.get())
                    .map(it -> new SeedRun.Details(
                            SavedRun.ofCommand(
                                    settings.command(),
                                    box,
                                    job.plan.seed(),
                                    outcome.hash(),
                                    kernel.get().get(MachineCalls.class).inputsIn(box)),
                            it.lines()));
            var printed = new TestOutput(output.toString(StandardCharsets.UTF_8));
            return new SeedRun(
                    job.program,
                    job.plan.withPauses(kernel.get().get(BusyThreads.class).pauses()),
                    outcome,
                    printed,
                    kernel.get().get(Holds.class).list(),
                    outside.first(),
                    details);
        } catch (SandboxUnavailable e) {
            throw cannotSimulate(e.getMessage());
        }
    }

    static SetupError cannotSimulate(String reason) {
        return new SetupError("this machine cannot simulate: " + reason);
    }

    private SandboxSpec specOf(Job job) {
        var spec = new SandboxSpec(job.program.line())
                .directory(job.program.directory())
                .privateCopy(build.project, build.additions)
                .unlisted(c.repository().runs());
        job.program.variables().forEach(spec::variable);
        return spec.variable("PWD", job.program.directory().toString())
                .variable(Simulator.CPUS_VARIABLE, String.valueOf(job.plan.cpus()));
    }

    /** A timer for the limit would hide deadlocks. */
    private void limitVirtualTime(Kernel kernel) {
        long limitNanos = settings.timeout().toNanos();
        kernel.onSwitch(new SwitchListener() {
            @Override
            public void stopped(SimThread thread) {
                if (kernel.now() > limitNanos)
                    kernel.stop("it has not ended after " + settings.timeout().toSeconds() + " s of virtual time"
                            + ThreadReport.of(kernel.processes()));
            }
        });
    }

    private Outcome runInTime(Simulation simulation, TestProgram program) {
        Duration limit = Optional.ofNullable(slowest.get(program))
                .map(time -> ObjectUtils.max(LEAST_REAL_LIMIT, time.multipliedBy(LIMIT_PER_SLOWEST)))
                .orElse(FIRST_REAL_LIMIT);
        Future<?> alarm = Patience.of(limit).whenOver(simulation::cancel);
        running.add(simulation);
        long startNanos = System.nanoTime();
        try {
            if (isInterrupted) simulation.cancel();
            Outcome outcome = simulation.run();
            if (isInterrupted) throw new CancellationException();
            if (outcome.ending() == Ending.CANCELLED)
                return new Outcome(
                        Ending.CANCELLED,
                        -1,
                        "it had not ended after " + limit.toSeconds() + " s of real time, or "
                                + outcome.virtualTime().toSeconds()
                                + " s of virtual time; a --timeout below that makes it a failure",
                        outcome.hash(),
                        outcome.virtualTime(),
                        outcome.calls());
            slowest.merge(program, Duration.ofNanos(System.nanoTime() - startNanos), ObjectUtils::max);
            return outcome;
        } finally {
            alarm.cancel(false);
            running.remove(simulation);
        }
    }

    /** Cancels all runs, also later ones. */
    void interrupt() {
        isInterrupted = true;
        running.forEach(Simulation::cancel);
    }

    @Override
    public void close() {
        interrupt();
        threads.close();
    }
}
