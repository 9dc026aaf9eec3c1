package kit;

import static java.util.regex.Matcher.quoteReplacement;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.Result.Failure;
import kit.Result.StepResult;
import kit.cleanup.CaseLeftovers;
import kit.cleanup.CommandEnd;
import kit.cleanup.RunFolders;
import kit.cli.CaseConsole;
import kit.cli.FailureText;
import kit.cli.Ink;
import kit.os.ClassPath;
import kit.pause.DeadlineClock;
import kit.pause.Pauses;
import kit.simulated.Simulator;
import kit.text.Excerpt;
import kit.text.Secrets;
import kit.verdict.Blame;
import kit.verdict.CaseStack;
import kit.verdict.Diagnosis;
import kit.verdict.Ending;
import kit.verdict.FailedRequests;
import kit.verdict.JdbcDriverWatch;
import kit.verdict.MemoryShortage;
import kit.verdict.Starved;
import kit.verdict.TimingAdapter;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.hamcrest.Matcher;

/** One execution of a case: its state, its deadline, and how it ends. */
final class CaseRun {
    private static final Duration DEADLINE_LOOK = Duration.ofMillis(200);
    /** A simulated case may wait this long beyond its timeout, which the outer JVM applies to real time. */
    private static final Duration VIRTUAL_WAITING = Duration.ofDays(1);
    final Repository repository;
    final Header header;
    final Options options;
    final long seed;
    volatile SplittableRandom random;
    final Workspace workspace;
    final Trail trail;
    volatile Recorder recorder;
    volatile Ledger ledger;
    /** Also has the rows that are not known to be about the running release. */
    volatile Ledger allRows;
    volatile String release = "";
    private final CaseConsole console;
    private final CaseStack stack;
    private final Pauses pauses;
    private final Optional<Case.Host> host;
    volatile DoubleSupplier slowdown;
    private final CaseLeftovers leftovers;
    volatile Resources resources = new Resources();
    private final List<StepResult> steps = new ArrayList<>();
    private final List<String> notes = new CopyOnWriteArrayList<>();
    /** A simulation starts at midnight. Its case counts from then, as its packets and {@code --stop-at} do. */
    private final Instant startedAt = Simulator.isInside() ? Instant.now().truncatedTo(ChronoUnit.DAYS) : Instant.now();
    private final long startNanos = System.nanoTime() - startedAt.until(Instant.now(), ChronoUnit.NANOS);
    private volatile String currentStep = "";
    private volatile Ending ending;
    volatile boolean served;
    /** Null, or the reason for a skip in place of an error of the set-up. */
    volatile String optionalSetUp;
    private volatile boolean finished;
    private volatile boolean abandoned;
    final Abort abort = new Abort(this::aborted);
    private volatile boolean closing;
    private volatile Hold hold;
    private volatile Relaunch relaunch;
    private volatile boolean failedBeforeRehearsal;
    private volatile Thread caseThread;
    private volatile boolean rehearsing;
    final Set<String> rehearsedFaults = ConcurrentHashMap.newKeySet();
    volatile Case.Rehearsal lastRehearsal = new Case.Rehearsal(false, List.of());
    volatile List<Result.CheckResult> rehearsedChecks = List.of();
    volatile boolean usesAssertions;
    volatile BooleanSupplier hasVerdictSoFar = () -> false;
    /** The recorder and the resources of the case itself, also during a rehearsal. */
    private final Recorder ownRecorder;
    private final Resources ownResources = resources;
    private long setUpMs;
    private long heldAtMs;

    CaseRun(Repository repository, Header header, Options options, Optional<Case.Host> host) {
        this(repository, header, options, host, Processors::worst);
    }

    /** @param slowdown the worst of late, as {@link Processors#worst} */
    CaseRun(Repository repository, Header header, Options options, Optional<Case.Host> host, DoubleSupplier slowdown) {
        this(repository, header, options, host, slowdown, options.seedOrRandom(),
            options.runFolder().orElseGet(() -> Workspace.newRun(repository)));
    }

    CaseRun(Repository repository, Header header, Options options, Optional<Case.Host> host, DoubleSupplier slowdown,
            long seed, Path runFolder) {
        leftovers = new CaseLeftovers(host.filter(SharedJvmHost.class::isInstance).isPresent());
        this.repository = repository;
        this.header = header;
        this.options = options;
        this.seed = seed;
        random = new SplittableRandom(seed);
        options.secrets().forEach(Secrets::keep);
        if (options.keepArtifacts()) RunFolders.keep(runFolder);
        workspace = Workspace.make(runFolder, header.name(), MemoryDisk.orTemporary(header));
        trail = new Trail(workspace.file("case.log"), this::elapsedMs);
        LibraryLog.into(trail);
        options.tamper().ifPresent(trail::tamperWith);
        use(Ledger.of(repository, options, options.target(header)));
        recorder = new Recorder(header.id());
        ownRecorder = recorder;
        this.host = host;
        this.slowdown = slowdown;
        console = new CaseConsole(header, options, seed, workspace.caseFolder(), host.isPresent());
        stack = new CaseStack(header.file());
        Pauses.TerminalLender lender = host.orElse(console)::lendTerminal;
        pauses = new Pauses(new Case(this), lender, () -> resources.liveServers());
    }

    void use(Ledger rows) {
        allRows = rows;
        ledger = rows.forRelease(knownRelease().orElse(""));
    }

    private Optional<String> knownRelease() {
        return Optional.of(release).filter(Releases::hasVersion).or(options::targetVersion).filter(Releases::hasVersion);
    }

    /** Runs the body on a thread of its own, within the deadline, and closes everything. */
    Result run(Case.Body body) {
        Processors.watch();
        try {
            return runWatched(body);
        } finally {
            Processors.leave();
        }
    }

    /** Runs a body that heeds signals and time limits by itself, on this thread. */
    Result runUnwatched(Case.Body body) {
        execute(body);
        Result result = conclude();
        finished = true;
        return result;
    }

    private Result runWatched(Case.Body body) {
        Thread atExit = new Thread(this::abandon, "case-abandoned");
        Runtime.getRuntime().addShutdownHook(atExit);
        console.begin();
        Thread worker = new Thread(() -> execute(body), "case-" + header.id());
        if (!Simulator.isInside()) DeadlineClock.stopAtBreakpointsOf(worker);
        worker.start();
        awaitEnd(worker, options.limit(header).plus(Simulator.isInside() ? VIRTUAL_WAITING : Duration.ZERO));
        if (abandoned) CommandEnd.await();
        pauses.awaitResume();
        if (relaunch != null) throw discard(atExit);
        if (options.keepRunning()) hold();
        Result result = conclude();
        finished = true;
        CommandEnd.removeHook(atExit);
        console.ended(result);
        if (hold != null) hold.over();
        return result;
    }

    boolean sharesJvm() { return host.filter(SharedJvmHost.class::isInstance).isPresent(); }

    boolean canRelaunch() {
        return host.map(Case.Host::relaunches).orElse(true) && !closing && !failedBeforeRehearsal
            && recorder.unexpected(ledger).isEmpty();
    }

    Relaunch relaunch(String reason) {
        note("starting again on a private network: " + reason);
        return relaunch = new Relaunch(reason);
    }

    /** Closes everything and removes the files of this attempt, whose folder the next one uses. */
    private Relaunch discard(Thread atExit) {
        abandoned = true;
        closeResources();
        leftovers.find(workspace.dataFolder());
        workspace.close(false, true);
        trail.close();
        Leftovers.entries(workspace.caseFolder()).forEach(Leftovers::deleteTree);
        finished = true;
        CommandEnd.removeHook(atExit);
        return relaunch;
    }

    private void execute(Case.Body body) {
        caseThread = Thread.currentThread();
        ClientThreads.ownedBy(this::clientFailed);
        options.trackUsage();
        if (header.timeoutSeconds().isPresent()) options.markUsed("--time-scale"); // it scales the deadline
        try {
            JdbcDriverWatch.install();
            Gate gate = header.gate().map(g -> Gate.named(g).orElseThrow(() -> new UsageError("unknown //GATE " + g))).orElse(null);
            // A case that gets here counts as named, since the runner skips random searches that were not requested.
            if (gate != null) gate.shutReason(options, true).filter(_ -> !Gate.sparesReference(header))
                .ifPresent(r -> { throw new Skipped(r); });
            if (options.driver().isPresent() && header.tags().contains(TestedSystem.OWN_TOOLS)) throw new Skipped("it tests Casebook's own tools, not a server");
            ClassPath.versionConflicts(header.deps().stream().flatMap(line -> Stream.of(line.split("[\\s,;]+"))).toList()).forEach(this::announce);
            body.run(new Case(this));
        } catch (Throwable e) {
            end(e);
        }
    }

    private void awaitEnd(Thread worker, Duration limit) {
        var patience = Patience.of(limit);
        Duration look = Simulator.isInside() ? limit : DEADLINE_LOOK;
        try {
            while (worker.isAlive() && !patience.isOver()) worker.join(look);
            if (!worker.isAlive()) return;
            late(limit, "deadline of " + limit.toSeconds() + " s passed" + inStep() + Ending.stack(worker));
        } catch (InterruptedException e) {
            ending = new Ending(Verdict.ERROR, "interrupted");
        }
        worker.interrupt();
        Unchecked.await(() -> worker.join(TimeUnit.SECONDS.toMillis(2)));
        if (worker.isAlive()) List.of(resources, ownResources).forEach(open -> open.refuse(worker));
        CaseLeftovers.mayHaveThreads();
    }

    /** A shorter time than the case asks for gives no finding. */
    private void late(Duration limit, String where) {
        trail.note(where);
        host.ifPresent(Case.Host::deadlinePassed);
        boolean theirs = served && !abort.happened() && options.timeoutSeconds().isEmpty();
        ending = new Ending(theirs ? Verdict.FAIL : Verdict.ERROR, where.substring(0, Math.min(where.length(), 600)));
        if (theirs) blame(Blame.late(limit, ending.reason()), Diagnosis.UNFINISHED);
    }

    void pause(String place) {
        try {
            pauses.pause(place);
        } catch (UsageError e) {
            end(e); // the case may catch it, as in a probe of a wait
            throw e;
        }
    }

    private void end(Throwable e) {
        if (e instanceof OutOfMemoryError) System.gc(); // past G1's limit on overhead, allocations fail until then
        recordEnding(e);
        if (!abandoned) pauses.pauseIfDue();
    }

    private synchronized void recordEnding(Throwable e) {
        abort.ifCausedByTools(e);
        if (toolsFailed()) ending = abort.ending().orElseThrow();
        if (abandoned || abort.happened()) return;
        if (ending != null) return; // the deadline came first
        if (e instanceof SetupError && optionalSetUp != null && !served) {
            recordEnding(new Skipped(optionalSetUp + ": " + e.getMessage()));
            return;
        }
        trail.note("ended by " + (Blame.isVerdict(e) ? e : ExceptionUtils.getStackTrace(e).strip()));
        Optional<Blame> blame = abandoned ? Optional.empty() : Blame.of(e, served, stack);
        blame.ifPresent(b -> blame(b, e));
        String trace = blame.filter(Blame::isUnexplained).map(_ -> stack.folded(e)).orElse("");
        ending = blame.map(b -> new Ending(Verdict.FAIL, "stopped: " + b.got() + trace))
            .orElseGet(() -> Ending.by(e, header.id(), stack).on(slowdown.getAsDouble(), e));
        if (ending.verdict() == Verdict.ERROR && served) pauses.failed(ending.reason());
    }

    /** The case goes on, but cannot pass any more. A programming error is not held against the server. */
    private void clientFailed(Throwable e) {
        abort.ifCausedByTools(e);
        if (finished || abandoned || abort.happened()) return;
        String client = "client thread " + Thread.currentThread().getName();
        trail.note(client + " failed: " + ExceptionUtils.getStackTrace(e));
        if (e instanceof AssertionError) {
            blame(new Blame("client.assertions-hold", "no failed assertion in " + client, e + Ending.at(e), Blame.symptomOf(e)), e);
            return;
        }
        Blame.of(e, served, stack).ifPresentOrElse(b -> blame(b, e), () -> {
            Ending by = Ending.by(e, header.id(), stack);
            String reason = by.reason().replaceFirst("(?m)$", quoteReplacement(" (in " + client + ")"));
            var named = new Ending(by.verdict(), reason, by.cause());
            recorder.clientError.compareAndSet(null, named);
        });
    }

    /** Whether the case is aborted, once Casebook's own components have been asked. */
    boolean toolsFailed() {
        Stream.of(resources, ownResources).distinct().forEach(open -> abort.ask(open.components()));
        return abort.happened();
    }

    boolean isCaseThread() { return Thread.currentThread().equals(caseThread); }

    private void aborted(Ending by) {
        if (finished) return;
        trail.note("aborted: " + by.reason() + "\n" + abort.stackTrace());
        CaseLeftovers.mayHaveThreads();
        // the case's own thread gets an exception, and an interrupt would disturb its cleanup
        if (!closing && (!isCaseThread() || by.cause() == Ending.Cause.CLIENT_BROKEN)) caseThread.interrupt();
    }

    private void blame(Blame b, Throwable e) { blame(b, b.diagnosis(e, trail.failedRequests(), recorder.unfinished)); }

    private void blame(Blame b, Diagnosis diagnosis) {
        if (abandoned || toolsFailed()) return;
        failed(b.check(), new Mismatch(b.expected(), b.got(), "", b.symptom()), Claim.MUST, diagnosis, resources.lastWords(true));
    }

    /** Tells the verdict while the servers are up; how they end is judged after that. */
    private void hold() {
        List<String> running = resources.whereabouts();
        if (running.isEmpty()) return;
        Result soFar = judged();
        heldAtMs = soFar.durationMs();
        soFar.write(workspace.file("result.json"));
        hold = new Hold();
        host.ifPresentOrElse(h -> h.holds(soFar, running, hold), () -> console.holds(soFar, running, hold));
        hold.await();
    }

    private Result judged() {
        Set<String> applied = new TreeSet<>(rehearsedFaults);
        applied.addAll(ownRecorder.appliedFaults());
        if (trail.tampered) options.markUsed("--tamper");
        Ending clientError = ownRecorder.clientError.get();
        boolean clientFirst = clientError != null && (ending == null || ending.verdict() == Verdict.INCONCLUSIVE);
        return new Conclusion(header, ledger, ownRecorder).of(options, seed, startedAt, heldAtMs > 0 ? heldAtMs : elapsedMs(), setUpMs, steps, trail.nodes(), notes,
            abort.ending().orElse(clientFirst ? clientError : ending), applied);
    }

    private Result conclude() {
        var _ = toolsFailed();
        closeResources();
        String starved = Starved.told(slowdown.getAsDouble());
        if (!starved.isEmpty()) note(starved);
        if (abort.happened()) leftovers.find(workspace.dataFolder());
        else if (!abandoned) leftovers.find(workspace.dataFolder()).forEach((kind, left) -> failed("leftover.no-" + kind,
            new Mismatch("no " + kind + " of the case after its end", "still there: " + left), Claim.MUST, Diagnosis.WRONG));
        Result result = judged();
        String brokenClient = abort.ending().filter(by -> by.cause() == Ending.Cause.CLIENT_BROKEN).map(Ending::reason).orElse(null);
        if (brokenClient != null && !ownRecorder.violated.get())
            result = Result.broken(header, result.target(), Verdict.ERROR, brokenClient).judged(Verdict.ERROR, brokenClient, elapsedMs());
        if (!result.verdict().good() && !abandoned && trail.memory().explainsFailure(ownRecorder.violated.get()))
            result = result.starved(result.reason() + "; " + MemoryShortage.WORDS);
        Optional<String> damage = result.verdict().good() ? Optional.empty() : workspace.damage();
        if (damage.isPresent())
            result = result.judged(Verdict.ERROR, damage.get() + "; the checks are not valid", elapsedMs());
        boolean keep = options.keepArtifacts() || !result.verdict().good() && (!abandoned || result.verdict() != Verdict.ERROR);
        workspace.close(keep, !abandoned); // a case that is broken off may be starting a server at this moment
        if (keep) trail.note("data kept in data/ beside this log");
        result.write(workspace.file("result.json"));
        trail.close();
        return result;
    }

    private void closeResources() {
        closing = true;
        for (Resources open : List.of(resources, ownResources)) open.close(this::closingFailed);
    }

    private void closingFailed(AutoCloseable resource, Throwable e) {
        boolean isJudged = e instanceof Inconclusive || Blame.of(e, served, stack).isPresent();
        end(isJudged ? e : new SetupError("closing " + resource + " failed: " + e.getMessage(), e));
    }

    /** What it checks, breaks and opens is its own, and gone when it ends. Returns the checks that failed. */
    List<String> rehearse(Case.Work work) {
        Recorder judged = recorder;
        Resources kept = resources;
        boolean nested = rehearsing;
        if (!nested) failedBeforeRehearsal = !judged.unexpected(ledger).isEmpty();
        rehearsing = true;
        recorder = new Recorder(header.id());
        resources = new Resources();
        try {
            runAndClose(work);
            if (relaunch != null) throw relaunch;
            boolean interrupted = Thread.interrupted();
            abort.throwIfHappened();
            if (interrupted) throw new SetupError("interrupted");
            return recorder.unexpected(ledger);
        } finally {
            rehearsedFaults.addAll(recorder.appliedFaults());
            rehearsedChecks = recorder.judged(ledger, false);
            lastRehearsal = new Case.Rehearsal(recorder.violated.get(), gapsOfRehearsal());
            judged.clientError.compareAndSet(null, bugOf(recorder));
            rehearsing = nested;
            recorder = judged;
            resources = kept;
        }
    }

    private void runAndClose(Case.Work rehearsal) {
        try {
            rehearsal.run();
        } catch (Exception e) {
            abort.ifCausedByTools(e);
            trail.note("rehearsal ended by " + e);
            if (!(e instanceof CheckFailed)) recorder.addGap(Excerpt.of("broken off by " + e));
        } finally {
            var _ = toolsFailed();
            resources.close((resource, e) -> {
                abort.ifCausedByTools(e);
                String reason = "closing " + resource + " failed: " + e;
                trail.note(reason);
                recorder.addGap(Excerpt.of(reason));
            });
        }
    }

    private List<String> gapsOfRehearsal() {
        List<String> gaps = new ArrayList<>(recorder.gaps());
        for (Result.CheckResult check : rehearsedChecks)
            if (check.verdict() == Verdict.INCONCLUSIVE) gaps.add("undecided: " + FailureText.folded(check));
        Optional.ofNullable(recorder.clientError.get()).map(Ending::reason).ifPresent(gaps::add);
        if (!recorder.faults().isEmpty() && !recorder.checkedSinceFirstFault())
            gaps.add("nothing was checked after the fault");
        return List.copyOf(gaps);
    }

    Observation observe(Case.Work work) {
        var observation = new Observation();
        Observation outer = recorder.observeBy(observation);
        try {
            stopIfAbandoned();
            work.run();
        } catch (CheckFailed e) {
            trail.note("stopped at " + e.getMessage());
        } catch (Exception e) {
            if (relaunch != null) throw relaunch;
            abort.ifCausedByTools(e);
            if (toolsFailed()) abort.throwIfHappened();
            boolean ours = Thread.currentThread().isInterrupted();
            Optional<Blame> blame = ours ? Optional.empty() : Blame.of(e, served, stack);
            if (blame.isPresent()) blame(blame.get(), e);
            else if (e instanceof Inconclusive) observation.addGap(e.getMessage());
            else throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        } finally {
            recorder.observeBy(outer);
        }
        if (abandoned || toolsFailed()) stopIfAbandoned();
        return observation;
    }

    /** The checks of a rehearsal do not count, but a programming error in its clients does. */
    private static Ending bugOf(Recorder rehearsal) {
        Ending error = rehearsal.clientError.get();
        return error != null && error.verdict() == Verdict.ERROR ? error : null;
    }

    /** The JVM ends in mid-case (Ctrl-C, SIGTERM): servers go, and the part of the result that is there is kept. */
    private void abandon() {
        if (finished) return;
        abort.disable();
        if (hold != null) {
            hold.releaseAndAwaitEnd();
            return;
        }
        abandoned = true;
        ending = hasVerdictSoFar.getAsBoolean() ? null : new Ending(Verdict.ERROR, "interrupted" + inStep());
        Result soFar = conclude();
        console.ended(soFar);
        host.ifPresent(h -> h.interrupted(soFar));
    }

    private String inStep() { return currentStep.isEmpty() ? "" : " in step '" + currentStep + "'"; }

    void step(String title, Case.Work work) {
        if (rehearsing || recorder.observation != null || pauses.isInShell()) {
            rehearseStep(title, work);
            return;
        }
        long from = elapsedMs();
        int failedBefore = recorder.failed();
        int evaluatedBefore = recorder.evaluations();
        currentStep = title;
        trail.note("step: " + title);
        host.ifPresent(h -> h.stepBegins(header.name(), title));
        Verdict verdict = Verdict.ERROR;
        trail.judging(true);
        trail.failedRequests().enter(new FailedRequests.Scope());
        try {
            work.run();
            verdict = recorder.failed() == failedBefore ? Verdict.PASS : Verdict.FAIL;
        } catch (RuntimeException | AssertionError e) {
            end(e);
            verdict = ending.verdict();
            throw e;
        } catch (Exception e) {
            pauses.failed(e + stack.folded(e)); // it does not end the case yet, as the case may catch it
            pauses.pauseIfDue();
            throw new IllegalStateException(e);
        } finally {
            trail.judging(false);
            var result = new StepResult(title, verdict, from, elapsedMs() - from);
            steps.add(result);
            int evaluations = recorder.evaluations() - evaluatedBefore;
            if (relaunch == null) console.stepEnded(result, evaluations);
            if (relaunch == null) host.ifPresent(h -> h.stepEnded(result, evaluations));
        }
    }

    /** A step of a rehearsal is no step of the case, and its exception does not end the case. */
    private void rehearseStep(String title, Case.Work work) {
        trail.note("step of a rehearsal: " + title);
        Unchecked.run(work::run);
    }

    boolean passed(String id, Claim claim) {
        stopIfAbandoned();
        pauses.awaitResume();
        String full = recorder.record(id, null, elapsedMs(), claim);
        pauses.checked(full, Optional.empty());
        if (TimingAdapter.isTimingId(id) && slowdown.getAsDouble() > 1) recorder.boundWasStretched(full);
        host.ifPresent(h -> h.checked(full, Optional.empty()));
        return true;
    }

    /** While servers go, the case's thread is still there: what it sees now is no finding. */
    private void stopIfAbandoned() {
        abort.throwIfHappened();
        if (abandoned) throw new SetupError("interrupted");
    }

    /** A search has one for each violation. So has a list in a fixed story, if a ledger row has conditions. */
    List<Mismatch> mismatches(String id, Object actual, Matcher<?> expected) {
        String check = header.id() + "/" + id;
        boolean tied = actual instanceof List<?>
            && ledger.rowsOf(check).stream().anyMatch(row -> !row.scope().conditions().isEmpty());
        if (recorder.observation == null && !tied) return List.of(Mismatch.of(actual, expected));
        return new MismatchSplitter(check, expected, ledger, circumstances()).split(actual);
    }

    private Circumstances circumstances() {
        return resources.context.find(Circumstances.Source.class).map(Circumstances.Source::circumstances).orElseGet(() -> {
            List<String> faults = recorder.appliedFaults().stream().map(name -> name.replace(' ', '-')).toList();
            return new Circumstances(Set.copyOf(faults), Map.of());
        });
    }

    void failed(String id, Mismatch mismatch, Claim claim, Diagnosis diagnosis) {
        if (abandoned || toolsFailed()) stopIfAbandoned();
        pauses.awaitResume();
        failed(id, mismatch, claim, diagnosis, resources.newDeaths());
    }

    private void failed(String id, Mismatch mismatch, Claim claim, Diagnosis diagnosis, List<String> log) {
        String picture = mismatch.picture();
        List<String> asked = picture.isEmpty() ? trail.recent() : List.of(); // what is drawn has many exchanges behind it, and the last ones explain nothing
        var failure = new Failure(currentStep, asked, mismatch.expected(), mismatch.got(),
            picture.isEmpty() ? null : workspace.keepPicture(Secrets.mask(picture)),
            elapsedMs(), log.isEmpty() ? null : log.stream().map(Secrets::mask).toList(), diagnosis.kind());
        boolean explained = diagnosis.kind() != FailureKind.SAFETY && !diagnosis.stalled() && Starved.at(slowdown.getAsDouble());
        if (diagnosis.unfinished()) recorder.unfinished = true;
        if (diagnosis.unfinished() && explained) recorder.offCourse = true;
        explained |= diagnosis.kind() != FailureKind.SAFETY && recorder.offCourse;
        explained |= recorder.doubt != null && diagnosis.kind() != FailureKind.SAFETY && ledger.find(header.id() + "/" + id).isEmpty();
        Symptom symptom = mismatch.symptom();
        if (symptom.equals(Symptom.NONE) && !asked.isEmpty()) symptom = symptom.onNode(trail.nodeThatAnswered(mismatch.got()));
        String check = header.id() + "/" + id;
        if (knownRelease().isEmpty() && allRows.rowsOf(check).size() > ledger.rowsOf(check).size())
            failure = failure.expecting(failure.expected() + Ledger.UNKNOWN_RELEASE);
        Finding finding = ledger.judge(check, symptom, failure, circumstances());
        recordFailure(finding, explained ? Claim.UNDECIDED : claim);
    }

    void adopt(String check, Failure failure) {
        boolean known = ledger.excuses(check, Symptom.NONE, failure, circumstances());
        recordFailure(new Finding(check, Symptom.NONE, failure, known), Claim.MUST);
    }

    void recordFailure(Finding finding, Claim claim) {
        Failure failure = finding.failure();
        String full = recorder.record(finding.check().substring(header.id().length() + 1), finding, elapsedMs(), claim);
        host.ifPresent(h -> h.checked(full, Optional.of(failure)));
        trail.note((claim == Claim.UNDECIDED ? "UNDECIDED " : "FAILED ") + full + ": expected " + failure.expected() + ", but " + failure.got());
        if (failure.kind() == FailureKind.SAFETY) reportViolation(full, failure);
        pauses.checked(full, Optional.of(failure));
        if (options.pauseOnFailure() && !rehearsing && !abandoned && recorder.unexpected(ledger).contains(full)) {
            var check = new Result.CheckResult(full, Verdict.FAIL, 1, 1, 0, List.of(failure));
            pauses.failed(String.join("\n", FailureText.whole(check, new Ink(false), text -> text)));
            if (!Thread.holdsLock(this)) pauses.pauseIfDue();
        }
    }

    /** A case may run for minutes after its verdict is certain. */
    private void reportViolation(String id, Failure failure) {
        if (recorder.violated.get() || !recorder.unexpected(ledger).contains(id)) return;
        if (recorder.violated.getAndSet(true) || rehearsing) return;
        String summary = FailureText.folded(new Result.CheckResult(id, Verdict.FAIL, 1, 1, 0, List.of(failure)));
        console.violated(summary);
        host.ifPresent(h -> h.violated(summary));
    }

    /** A set-up within a set-up counts once. */
    <T> T settingUp(Supplier<T> work) {
        long from = elapsedMs();
        long before = setUpMs;
        boolean inStep = trail.judging(false);
        var requestsOfStep = trail.failedRequests().enter(new FailedRequests.Scope());
        try {
            return work.get();
        } finally {
            trail.judging(inStep);
            trail.failedRequests().enter(requestsOfStep);
            setUpMs = before + elapsedMs() - from;
        }
    }

    void note(String said) {
        String text = Excerpt.of(said);
        trail.note(text);
        if (notes.contains(text)) return;
        notes.add(text);
        console.noted(text);
        host.ifPresent(h -> h.noted(text));
    }

    void announce(String said) {
        String text = Excerpt.of(said);
        trail.note(text);
        notes.add(text);
        console.noted(text);
        host.ifPresent(h -> h.prepares(text));
    }

    void progress(String text) {
        console.stepBegins(header.name(), text);
        host.ifPresent(h -> h.stepBegins(header.name(), text));
    }

    boolean keepsServers() { return options.keepRunning() && !closing; }

    long elapsedMs() { return (System.nanoTime() - startNanos) / 1_000_000; }
}
