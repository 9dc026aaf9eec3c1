package kit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.Result.Failure;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.pause.Terminal;
import kit.text.Secrets;
import kit.verdict.Diagnosis;
import kit.verdict.Ending;
import kit.verdict.KitFailure;
import org.hamcrest.Matcher;
import org.hamcrest.StringDescription;

/**
 * One numbered script: a claim about a system, told in steps and judged by checks.
 *
 * <pre>
 * static void main(String[] args) { Case.run(args, S3GatewayBasic::check); }
 * </pre>
 *
 * A failed {@link #check} is recorded and the case goes on; {@link #require} stops it. Everything that a case
 * opened is closed at its end, in reverse order, whatever happened.
 */
public final class Case {
    /** What a case does; any exception ends it. */
    @FunctionalInterface public interface Body { void run(Case c) throws Exception; }

    /** What a step does. */
    @FunctionalInterface public interface Work { void run() throws Exception; }

    /** Who runs cases inside a JVM of its own and wants to hear of them; see {@link #hostedBy}. */
    public interface Host {
        /** The header of the case that is about to run: the runner has read its file already. */
        Header header();

        default void stepBegins(String caseName, String title) {}

        default void stepEnded(Result.StepResult step, int evaluations) {}

        /** Under {@code --keep-running}: {@code soFar} is written, and the servers stay until the hold is released. */
        default void holds(Result soFar, List<String> running, Hold hold) { hold.release(); }

        /** Gives the terminal to a paused case until the borrower returns. Returns false if there is none. */
        default boolean lendTerminal(Consumer<Terminal> borrower) { return false; }

        /** A check was evaluated; the failure is there when it did not hold. */
        default void checked(String id, Optional<Failure> failure) {}

        /** A safety check failed, so the case will be a FAIL. Called at once, for the first such check. */
        default void violated(String summary) {}

        /** Called before the case is interrupted, while its servers are as they were. */
        default void deadlinePassed() {}

        default void noted(String text) {}

        default void prepares(String what) { noted(what); }

        /** Whether it handles a {@link Relaunch}, which {@code Case.run} then throws in place of a result. */
        default boolean relaunches() { return false; }

        default void ended(Result result) {}

        /** Called in place of {@link #ended}, by a shutdown hook, if a signal ends the JVM. */
        default void interrupted(Result soFar) {}
    }

    /** Shorter values are told from each other by all their bytes. */
    private static final int AWKWARD_FROM = 30;

    private static volatile Host host;
    final CaseRun run;

    Case(CaseRun run) { this.run = run; }

    /** Runs the body under the given command line, prints the verdict and exits with {@link Verdict#exitCode}. */
    public static void run(String[] args, Body body) {
        if (StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith("org.junit."))) && host == null)
            throw new UsageError("Case.run would exit the test JVM: take the Case as a parameter of a @jupiter.CasebookTest method (docs/reference/junit.md)");
        Class<?> caller = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).getCallerClass();
        if (host == null) DaemonHandover.attempt(caller, args);
        AssertStatements.requireEnabled(caller);
        Surroundings.settle();
        Optional.ofNullable(host).ifPresentOrElse(runner -> CommandLineStart.hosted(args, body, runner),
            () -> CommandLineStart.alone(caller, args, body));
    }

    /** For a host: runs the body to its end in this JVM, also one that has no file. */
    public static Result run(Options options, Host host, Body body) {
        if (options.simulation().isPending())
            throw new UsageError("--simulate needs a case file, which it runs in a JVM of its own:"
                + " it does not work in a JUnit test or the shell");
        Result result = new CaseRun(Repository.find(), host.header(), options, Optional.of(host)).run(body);
        host.ended(result);
        return result;
    }

    /** For the runner: cases report to it in place of the console, and the JVM stays when they end. */
    public static void hostedBy(Host runner) { host = runner; }

    /** Says at once what this JVM waits for that later runs will find ready, such as a download. */
    public static void prepares(String what) {
        if (host == null) System.err.println("  · " + what);
        else host.prepares(what);
    }

    /**
     * Stops here with the servers alive, and opens JShell on them (docs/debugging.md). Leaving it resumes the case,
     * whose deadlines stand still meanwhile. Without a terminal, the case ends as ERROR.
     */
    public void pause() { run.pause(Ending.at(new Throwable())); }

    /** A named part of the case, timed and shown while it runs. */
    public void step(String title, Work work) { run.step(title, work); }

    /**
     * Records whether {@code actual} is as expected; the case goes on.
     *
     * @param id stable name below the case's number: what is judged, a dot, what must hold, such as {@code get.whole-object-is-200}
     */
    public <T> boolean check(String id, T actual, Matcher<? super T> expected) { return judge(id, actual, expected, Claim.MUST); }

    private <T> boolean judge(String id, T actual, Matcher<? super T> expected, Claim claim) {
        List<Evidence> evidence = new ArrayList<>();
        if (Evidence.match(actual, expected, evidence)) {
            evidence.forEach(it -> requireEvidence(id, it));
            return run.passed(id, claim);
        }
        List<Mismatch> mismatches = run.mismatches(id, actual, expected);
        Diagnosis diagnosis = claim == Claim.IN_TIME ? Diagnosis.UNFINISHED : claim == Claim.STALLED ? Diagnosis.STALLED
            : Diagnosis.of(id, actual, expected, trail().failedRequests(), run.recorder.unfinished);
        mismatches.forEach(mismatch -> run.failed(id, mismatch, claim, diagnosis));
        return false;
    }

    /** The case cannot pass unless this workload had acknowledged writes, and an observation after the last fault. */
    public void requireEvidence(String workload, Evidence evidence) {
        if (evidence.lacksWrites() && context().find(Evidence.WritesOptional.class).isPresent()) return;
        evidence.gap(lastFaultNanos()).ifPresent(gap ->
            untested(workload + " tested nothing: " + gap + trail().failedRequests().mostFrequentError()));
    }

    /** Turns a PASS into INCONCLUSIVE. The case goes on, as a later check may still fail. */
    public void untested(String reason) {
        trail().note("UNTESTED " + reason);
        run.recorder.addGap(Secrets.mask(reason));
    }

    /** The {@link System#nanoTime} at which a fault was last injected or healed. */
    public OptionalLong lastFaultNanos() { return run.recorder.lastFaultNanos(); }

    /** As {@link #check}, for what the contract only recommends (a clause that is a should): a failure is a warning. */
    public <T> boolean recommend(String id, T actual, Matcher<? super T> expected) { return judge(id, actual, expected, Claim.SHOULD); }

    /** As {@link #check}, but nothing after it makes sense when it fails: the case stops. */
    public <T> void require(String id, T actual, Matcher<? super T> expected) {
        if (!check(id, actual, expected)) throw new CheckFailed(id);
    }

    /**
     * Proof that the case did what it says, such as that clients asked at the same time. It judges no server: without it, nothing
     * was judged, and the case is INCONCLUSIVE.
     */
    public <T> void witness(String what, T actual, Matcher<? super T> expected) {
        if (expected.matches(actual)) return;
        String reason = what + ": expected " + StringDescription.toString(expected) + ", got " + actual;
        if (!run.isCaseThread()) untested(reason); // an executor may swallow the exception
        throw new NoWitness(reason);
    }

    /** A check on something that may take up to {@code limit}: asks again until it holds or the time is over, which comes sooner where the target is known to fail it at times. */
    public <T> boolean checkWithin(Duration limit, String id, Supplier<T> actual, Matcher<? super T> expected) {
        var patience = Patience.of(ledger().patience(header().id() + "/" + id, limit));
        WaitObserver.allow(limit);
        T last = Patience.lastWhile(it -> !expected.matches(it), patience::isOver, () -> {
            WaitObserver.poll(id + " holds");
            return actual.get();
        });
        return judge(id, last, expected, patience.hadCpuTime() ? Claim.STALLED : Claim.IN_TIME);
    }

    /** As {@link #checkWithin}, but nothing after it makes sense when it fails: the case stops. */
    public <T> void requireWithin(Duration limit, String id, Supplier<T> actual, Matcher<? super T> expected) {
        if (!checkWithin(limit, id, actual, expected)) throw new CheckFailed(id);
    }

    /** A check on something that must hold all the time, such as that no value is lost: asks again until it fails or the time is over. */
    public <T> boolean checkThroughout(Duration time, String id, Supplier<T> actual, Matcher<? super T> expected) {
        WaitObserver.allow(time);
        long end = System.nanoTime() + time.toNanos(); // not stretched: it may have to hold no longer than that
        return check(id, Patience.lastWhile(expected::matches, () -> System.nanoTime() > end, actual), expected);
    }

    /** Checks that failed so far and are not in the target's ledger, by their ids. */
    public List<String> unexpected() { return run.recorder.unexpected(run.ledger); }

    /** Work whose checks do not count, such as a try whether a smaller schedule fails, too; what it opens is closed at its end. Returns the ids of those that failed. */
    public List<String> rehearse(Work work) { return run.rehearse(work); }

    /**
     * Does one part of a search. Its checks count, but nothing that the server does wrong ends the case, and its steps
     * are not listed.
     */
    public Observation observe(Work work) { return run.observe(work); }

    /** Runs checks whose evidence is incomplete: a failure counts, and a pass is not recorded. */
    public void recordingOnlyFailures(Work checks) throws Exception {
        boolean before = run.recorder.dropsPasses;
        run.recorder.dropsPasses = true;
        try {
            checks.run();
        } finally {
            run.recorder.dropsPasses = before;
        }
    }

    /** Makes a failure of a {@link #rehearse rehearsal} count for the case. The check is named by its full id. */
    public void adopt(String check, Failure failure) { run.adopt(check, failure); }

    /** The same for a finding, which keeps its symptom and the ledger's decision. */
    public void adopt(Finding finding) { run.recordFailure(finding, Claim.MUST); }

    /** Lets Ctrl-C give the verdict so far, if the supplier, which is called then, says that there is one. */
    public void onInterrupt(BooleanSupplier hasVerdict) { run.hasVerdictSoFar = hasVerdict; }

    /** Shows the state of a long step in the terminal's last line. */
    public void progress(String text) { run.progress(text); }

    /** As {@link #note}, and the runner prints it at once, too. */
    public void announce(String text) { run.announce(text); }

    /** Does the work, and then closes all that it has opened, the last one first. Its checks count. */
    public void scoped(Work work) throws Exception {
        try (var _ = run.resources.scope(); AutoCloseable _ = run::toolsFailed) { // asked before they are closed
            work.run();
        }
    }

    /** Ends the case as ERROR, from any thread: its own client is broken. Only wrong data seen until now is still a FAIL. */
    public void abort(String reason) { run.abort.byBrokenClient(reason); }

    /** Ends the case as ERROR, from any thread: a part of Casebook failed. Earlier findings stay. */
    public void kitFailed(KitFailure failure) { run.abort.ifCausedByTools(failure); }

    /** For a set-up that the user did not ask for: if it breaks before a server has served, the case is skipped. */
    public void skipIfSetUpFails(String reason) { run.optionalSetUp = reason; }

    /** Whether {@link #relaunchOnPrivateNetwork} is possible. A finding is never given up for it. */
    public boolean canRelaunch() { return run.canRelaunch(); }

    /** Ends this attempt; the case then starts from its beginning. Returns what to throw. */
    public Relaunch relaunchOnPrivateNetwork(String reason) { return run.relaunch(reason); }

    /** The findings of a rehearsal beside its failed checks: a safety failure, and why it proves nothing. */
    public record Rehearsal(boolean violatedSafety, List<String> untested) {}

    public Rehearsal lastRehearsal() { return run.lastRehearsal; }

    /** The checks of the last rehearsal, including those made while it was closed. */
    public List<Result.CheckResult> rehearsedChecks() { return run.rehearsedChecks; }

    /** The command that runs this case again, with these words in place of its seed. */
    public String again(String... words) { return FailureText.again(CommandText.aCase(header().file(), header().isOwn()), 0, Stream.concat(options().flagsGiven().stream(), Stream.of(words)).toList()); }

    /** Notes in log and result that something is broken from now on. Cases inject a {@code fault.Fault}, which does this and more. */
    public FaultBand faultBegins(String name, String target) {
        return run.recorder.add(new FaultBand(name, target, run::elapsedMs, run.trail));
    }

    /** The time since the case began, as its log and reports show it. */
    public long elapsedMs() { return run.elapsedMs(); }

    /** Registers something to close at the end of the case; closing twice must do no harm. */
    public <C extends AutoCloseable> C closeAtEnd(C resource) { return run.resources.add(resource); }

    /** What it registered of a type and has not closed yet, the last one first. */
    public <C extends AutoCloseable> List<C> open(Class<C> type) { return run.resources.ofType(type); }

    /** The arguments for the clusters and faults of the current scope. */
    public CaseContext context() { return run.resources.context; }

    /** Whether servers outlive the block that started them: under {@code --keep-running}, until the person who reads the verdict lets them go. */
    public boolean keepsServers() { return run.keepsServers(); }

    /** Time spent to make servers ready; reported apart from the case's own. */
    public <T> T settingUp(Supplier<T> work) { return run.settingUp(work); }

    /** As {@link #settingUp}, for work without a result. */
    public void setUp(Runnable work) { run.settingUp(() -> Unchecked.get(Executors.callable(work)::call)); }

    /** A server under test has served: if the case cannot go on from now on, that is a failed check, unless machine or user are to blame. Clusters say so. */
    public void served() { run.served = true; }

    public boolean hasServed() { return run.served; }

    /** Says a fact about the set-up once, such as which Redis is used. */
    public void note(String text) { run.note(text); }

    /** What was broken so far, and whether it is mended. */
    public List<Result.FaultResult> faults() { return run.recorder.faults(); }

    /** From now on, a missed deadline that is in no ledger is INCONCLUSIVE. Wrong data still fails. */
    public void doubtDeadlines(String reason) { run.recorder.doubt = reason; }

    /** Applies the ledger's rows about this release. The text has the version, as the server prints it. */
    public void runsRelease(String text) {
        run.release = text;
        run.use(run.allRows);
    }

    /** The failures of this check so far may not be the server's. Unless another check fails, the case is INCONCLUSIVE. */
    public void leaveUndecided(String check, String reason) { run.recorder.leaveUndecided(check, reason); }

    /** The ledger's rows for the case of this number or name apply to this one, too. */
    public void sharesLedgerWith(String caseId) { run.use(run.allRows.sharing(caseId, header().id())); }

    /** The text of {@link #runsRelease}; empty if the target gave none. */
    public String release() { return run.release; }

    /** What is known of the target: its deviations, check by check. */
    public Ledger ledger() { return run.ledger; }

    public Header header() { return run.header; }

    public Options options() { return run.options; }

    public Repository repository() { return run.repository; }

    public Workspace workspace() { return run.workspace; }

    public Trail trail() { return run.trail; }

    /** As the first line prints it. */
    public long seed() { return run.seed; }

    /** The source of every random choice of this case; the same {@code --seed} gives the same sequence. */
    public SplittableRandom random() { return run.random; }

    /** Random bytes from the seed. From 30 on they begin or end as {@link Awkward} has it. */
    public byte[] bytes(int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        run.random.nextBytes(bytes);
        if (sizeBytes >= AWKWARD_FROM) Awkward.mark(bytes);
        return bytes;
    }
}
