package runner;

import compile.CaseBuild;
import compile.CaseCompiler;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Gate;
import kit.Hold;
import kit.Options;
import kit.Result;
import kit.Together;
import kit.Unchecked;
import kit.Verdict;
import kit.cleanup.CommandEnd;
import kit.cli.FailureText;
import kit.program.PinnedBuilds;
import org.apache.commons.lang3.function.FailableRunnable;

/** One run of the selected cases: judges at once what needs no worker, hands out the rest, and tells the listeners. */
final class Run {
    private static final long STOP_LIMIT_MS = 12_000;

    final Options options;
    /** Attempts share the read lock. One that follows a starved attempt takes the write lock, and so runs alone. */
    final ReentrantReadWriteLock machine = new ReentrantReadWriteLock(true);
    private final RunResult nothingYet;
    private final List<CaseFile> selected;
    private final PastRuns past;
    private final RunOptions asked;
    private final int rounds;
    private final List<RunListener> listeners;
    private final CaseCompiler compiler;
    private final Map<CaseFile, Future<CaseBuild>> builds = new HashMap<>();
    final Workers workers;
    private final List<CaseOutcome> outcomes = new ArrayList<>();
    private final CpuDemand demand;
    final PinnedBuilds pinned;
    private final Room room;
    private final List<Turn> waiting = new ArrayList<>();
    private int round;
    /** Lanes that wait with a worker. While there is one, no other lane starts a new worker. */
    private int idle;
    private final List<Lane> lanes = new CopyOnWriteArrayList<>();
    private final long startNanos = System.nanoTime();
    private boolean stopped;
    private boolean interrupted;
    private volatile boolean endingBySignal;
    private volatile boolean killed;
    private Hold hold;
    private boolean reported;

    Run(CaseCompiler compiler, RunOptions asked, RunResult nothingYet, List<CaseFile> cases, PastRuns past, Workers workers, List<RunListener> listeners) {
        this.workers = workers;
        options = asked.options;
        this.asked = asked;
        demand = new CpuDemand(past);
        room = Room.of(asked.lanes(), asked.furtherLanes(), demand);
        this.nothingYet = nothingYet;
        this.past = past;
        List<CaseFile> order = past.order(cases, asked.lanes());
        selected = options.driver().isPresent() ? Hunts.afterBasicCase(order) : order;
        rounds = Hunts.rounds(asked, cases);
        this.listeners = new ArrayList<>(listeners);
        this.compiler = compiler;
        pinned = new PinnedBuilds(nothingYet.folder(), CasesForTarget.programs(cases, options));
    }

    /** Runs to the end. When {@link #interrupt} comes, that one reports and the JVM ends; this call then never returns. */
    RunResult execute() {
        tell(l -> l.runBegins(nothingYet, selected));
        List<CaseFile> runnable = selected.stream().filter(f -> notRunnable(new Turn(f, 1)).isEmpty()).toList();
        openLanes((int) Math.min(asked.lanes() + asked.furtherLanes(), (long) runnable.size() * rounds));
        var ahead = Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("builds").factory());
        for (CaseFile f : runnable) builds.put(f, ahead.submit(() -> compiler.build(f.header().orElseThrow())));
        ahead.shutdown();
        lanes.forEach(Lane::start);
        if (lanes.isEmpty()) selected.forEach(f -> notRunnable(new Turn(f, 1)).ifPresent(this::ended));
        lanes.forEach(lane -> lane.join(Duration.ofDays(1)));
        if (endingBySignal) CommandEnd.await();
        return finish();
    }

    private synchronized void openLanes(int count) {
        for (int i = 0; i < count && !stopped; i++) lanes.add(new Lane(this, i + 1, i < asked.lanes()));
    }

    /** The verdict of a turn that no worker need see: the header is broken or the gate shut. */
    Optional<CaseOutcome> notRunnable(Turn t) {
        CaseFile f = t.file();
        if (f.problem().isPresent()) return Optional.of(unrun(t, 0, Verdict.ERROR, f.problem().get()));
        Optional<String> name = f.header().orElseThrow().gate();
        if (name.isEmpty()) return Optional.empty();
        if (Gate.named(name.get()).isEmpty())
            return Optional.of(unrun(t, 0, Verdict.ERROR,
                "unknown //GATE " + name.get() + "; choose from " + Gate.ALL.stream().map(Gate::name).toList()));
        return asked.shutGate(f).map(why -> unrun(t, 0, Verdict.SKIP, why));
    }

    /**
     * The next turn that there is room for, or null when all are taken or the run was stopped. Waits while nothing fits.
     *
     * @param hasWorker whether the lane has one already, or is one of those that have one from the beginning
     */
    synchronized Turn next(boolean hasWorker) {
        while (!stopped) {
            if (waiting.isEmpty() && round < rounds) turns(++round).forEach(waiting::add);
            if (waiting.isEmpty()) return null;
            boolean pays = hasWorker || idle == 0 && room.isWorthAnother(leftMs());
            Optional<Turn> fitting = Stage.due(waiting).stream()
                .filter(t -> pays && t.file().header().map(room::fits).orElse(true)).findFirst();
            if (fitting.isPresent()) {
                waiting.remove(fitting.get());
                fitting.get().file().header().ifPresent(room::take);
                return fitting.get();
            }
            if (hasWorker) idle++;
            Unchecked.run(() -> wait(IdleCpu.LOOK_MS)); // until a case ends, or the processors may have time to spare
            if (hasWorker) idle--;
        }
        return null;
    }

    /** How long the cases that nobody has taken yet would take, one after the other. */
    private long leftMs() { return past.sumMs(waiting.stream().map(Turn::file).toList()) + (rounds - round) * past.sumMs(selected); }

    /** Gives back the room that the turn of this outcome took. */
    synchronized void leaves(Turn t) {
        t.file().header().ifPresent(room::give);
        notifyAll();
    }

    /** Calls all listeners, one thread at a time. A failed write of one stops neither the others nor the run. */
    void tell(Consumer<RunListener> event) {
        synchronized (listeners) {
            for (RunListener listener : listeners) {
                if (killed) return;
                try {
                    event.accept(listener);
                } catch (UncheckedIOException e) {
                    System.err.println(e.getMessage());
                }
            }
        }
    }

    /** Prints nothing, and begins no case, while a paused case has the terminal. */
    void silently(FailableRunnable<WorkerLost> pause) throws WorkerLost {
        synchronized (listeners) {
            listeners.forEach(listener -> listener.terminalIsLent(true));
            try {
                pause.run();
            } finally {
                listeners.forEach(listener -> listener.terminalIsLent(false));
            }
        }
    }

    /** Whether a bad attempt should be followed by another one; then it is told. */
    boolean triesAgain(CaseOutcome attempt, int retriesSoFar) {
        synchronized (this) {
            int most = Math.max(asked.retries, attempt.wasStarved() && lanes.size() > 1 ? 1 : 0);
            if (attempt.result().sawWrongResult() && !asked.accept) return false; // --accept asks whether it is a race
            if (attempt.good() || retriesSoFar >= most || stopped) return false;
        }
        tell(l -> l.attemptFailed(attempt));
        return true;
    }

    /** The verdict is there; returns when somebody lets the servers go. */
    void holds(CaseOutcome soFar, List<String> running) {
        Hold mine = new Hold();
        synchronized (this) {
            if (stopped) return;
            hold = mine;
        }
        tell(l -> l.caseHolds(soFar, running));
        mine.untilEnter().await();
    }

    void ended(CaseOutcome outcome) {
        RunResult soFar;
        synchronized (this) {
            if (reported) return;
            outcomes.add(outcome);
            demand.learnFrom(outcome);
            if ((asked.failFast || asked.untilFail) && !outcome.good()) stop();
            soFar = result();
        }
        tell(l -> l.caseEnded(outcome, soFar));
    }

    private synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    CaseOutcome outcome(Turn t, int retry, Result result) {
        List<String> flags = t.file().header().map(options::flagsGiven).orElseGet(options::flagsGiven);
        String again = FailureText.again(t.file().typed(), result.seed(), flags);
        return new CaseOutcome(t, result, folder(t, retry), again, List.of(), past.failing(result));
    }

    CaseOutcome unrun(Turn t, int retry, Verdict verdict, String reason) {
        return outcome(t, retry, Result.broken(t.name(), t.file().description(), t.file().header().map(options::target).orElseGet(options::target), verdict, reason));
    }

    Path folder(Turn t, int retry) { return t.folder(nothingYet.folder(), retry); }

    CaseBuild awaitBuild(CaseFile f) { return Together.result(builds.get(f)); }

    Optional<Long> seed(Turn t) { return options.seed().map(given -> Hunts.seed(given, t, asked)); }

    int simulations() {
        long runnable = selected.stream().filter(f -> notRunnable(new Turn(f, 1)).isEmpty()).count();
        return Hunts.simulations(asked, Math.max(1, runnable) * rounds);
    }

    synchronized boolean isInterrupted() { return interrupted; }

    /** Ctrl-C or SIGTERM: reports what there is. */
    void interrupt() {
        synchronized (this) {
            if (reported) return;
            endingBySignal = true;
        }
        supersede();
        finish();
    }

    /** Hands out no more and ends the workers; a case that is held is over, and let go. Returns when the lanes have ended. */
    void supersede() {
        synchronized (this) {
            if (reported) return;
            stop();
            interrupted = hold == null;
        }
        if (hold == null) lanes.forEach(Lane::stop);
        else hold.release();
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_LIMIT_MS);
        for (Lane lane : lanes) lane.join(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())));
        lanes.forEach(lane -> lane.worker().ifPresent(WorkerProcess::kill));
    }

    /** At once, from any thread, whatever else is going on. The listeners hear nothing more. */
    void killWorkers() {
        killed = true;
        for (Lane lane : lanes) lane.worker().ifPresent(WorkerProcess::cut);
    }

    private RunResult finish() {
        RunResult result;
        synchronized (this) {
            result = result();
            if (reported) return result;
            reported = true;
        }
        pinned.close();
        tell(l -> l.runEnded(result));
        return result;
    }

    private synchronized RunResult result() {
        List<CaseOutcome> ordered = outcomes.stream().sorted(Comparator.comparing(CaseOutcome::name).thenComparing(o -> o.turn().round())).toList();
        Set<Turn> ended = outcomes.stream().map(CaseOutcome::turn).collect(Collectors.toSet());
        List<String> notRun = IntStream.rangeClosed(1, Math.max(1, round)).boxed().flatMap(this::turns)
            .filter(t -> !ended.contains(t)).map(Turn::label).toList();
        long tookMs = (System.nanoTime() - startNanos) / 1_000_000;
        return nothingYet.with(tookMs, interrupted, ordered, notRun);
    }

    private Stream<Turn> turns(int ofRound) { return selected.stream().map(f -> new Turn(f, ofRound)); }
}
