package crash.command;

import static org.hamcrest.Matchers.empty;

import crash.cause.CrashFinding;
import crash.report.CrashReport;
import crash.search.CrashSearch;
import crash.search.Statistics;
import crash.state.Run;
import disk.CrashKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import kit.Case;
import kit.Inconclusive;
import kit.os.BootId;

/** Searches the crash states of a recorded command, and gives the case its verdict. */
final class CommandSearch {
    private static final Duration PROGRESS_PERIOD = Duration.ofMillis(500);

    private final Case c;
    private final Settings settings;
    private final Controls controls;
    private final Checker checker;
    private final CrashSearch<Printed> search;
    private final CrashReport report;
    private final Reproducers reproducers;
    private final long startNanos;
    private volatile long shownNanos;
    private volatile boolean timedOut;
    private volatile boolean hasNewFinding;
    private boolean hasFinding;

    /** Refuses a check that fails without a crash. */
    CommandSearch(Case c, Checker uncalibrated, Run<Printed> run, List<String> command) {
        this.c = c;
        settings = uncalibrated.settings();
        controls = new Controls(run);
        checker = uncalibrated.calibrated(controls.requireHoldsWithoutCrash(uncalibrated));
        requireNewBootId();
        search = new CrashSearch<>(new CommandSubject(run, checker), c.seed());
        report = new CrashReport(c);
        reproducers = new Reproducers(c, settings, command);
        startNanos = System.nanoTime();
        shownNanos = startNanos;
    }

    private void requireNewBootId() {
        if (!checker.sandboxes().readsBootId() || settings.kinds().equals(Set.of(CrashKind.KILL))) return;
        BootId.unavailable().ifPresent(reason -> {
            throw new Inconclusive("the program reads the boot id, and a power loss cannot change that here (" + reason
                    + "); allow user namespaces, or pass --faults kill");
        });
    }

    void run() {
        search.threads(checker.sandboxes().count())
                .excusedBy(report::isKnown)
                .stopWhen(this::isOver)
                .onFinding(this::report)
                .run();
        report.undecided(search.undecided());
        Statistics total = search.statistics();
        c.announce(summary(total)
                + switch (total.listing()) {
                    case ALL -> "";
                    case SOME_TEARS -> "; the torn writes are a sample";
                    case SOME -> "; the power losses are a sample";
                });
        if (stopsAtFinding() && total.checked() < total.states()) c.announce("--keep-going looks for further causes");
        if (timedOut || total.checked() == 0)
            c.untested("the time was over after " + total.checked() + " of " + total.states() + " crash states;"
                    + " allow more --minutes, or accept a sample with --states");
        else if (!hasFinding && !total.exhaustive() && settings.states.isEmpty())
            c.untested("there are too many crash states to try all; use a smaller workload, or accept a sample with"
                    + " --states "
                    + total.checked());
        else if (!hasFinding) doubtPass();
        recordPass(Checker.CHECK_HOLDS);
        if (settings.recovery.isPresent()) recordPass(Checker.RECOVERY_SUCCEEDS);
    }

    private boolean isOver() {
        long now = System.nanoTime();
        Statistics soFar = search.statistics();
        if (now - shownNanos >= PROGRESS_PERIOD.toNanos()) {
            shownNanos = now;
            c.progress(summary(soFar));
        }
        if (stopsAtFinding()) return true;
        if (settings.states.isPresent() && soFar.checked() >= settings.states.getAsInt()) return true;
        var elapsed = Duration.ofNanos(now - startNanos);
        if (elapsed.compareTo(settings.timeLimit) >= 0 && !soFar.canExhaust(elapsed, settings.longestSearch()))
            timedOut = true;
        return timedOut;
    }

    private boolean stopsAtFinding() {
        return hasNewFinding && !settings.keepsGoing;
    }

    private static String summary(Statistics statistics) {
        String recoveries = statistics.recoveries() == 0 ? "" : ", with " + statistics.recoveries() + " recoveries";
        return "checked %d of %d crash states%s: %d failed"
                .formatted(statistics.checked(), statistics.states(), recoveries, statistics.failed());
    }

    private void report(CrashFinding<Printed> finding) {
        reproducers.saveOutput(report.fail(finding), Printed.before(finding.state()));
        if (!hasFinding) reproducers.saveCase();
        hasFinding = true;
        if (!report.isKnown(finding)) hasNewFinding = true;
    }

    private void doubtPass() {
        if (!controls.noticesDamage(checker)) {
            boolean seesOnlyCopy = checker.sandboxes().mounts() && settings.javaCheck.isEmpty();
            c.untested("the check cannot fail: it also holds if the command's files are overwritten or deleted. It must"
                    + " exit with another code than 0 on damage, and a pipe has that of its last command"
                    + (seesOnlyCopy
                            ? ""
                            : ". It may also be reading " + settings.folder.path() + " in place of the copy"));
        } else if (settings.states.isEmpty() && settings.kinds().contains(CrashKind.KILL)) {
            controls.dependsOnStoreOrder(checker)
                    .ifPresent(
                            path -> c.untested("the check fails with only some of the stores to the mapped file " + path
                                    + ", whose order is not recorded; put a call such as msync between them, or accept"
                                    + " the recorded states with --states "
                                    + search.statistics().checked()));
        }
    }

    private void recordPass(String check) {
        List<CrashFinding<Printed>> findings = search.findings().stream()
                .filter(finding -> finding.violation().check().equals(check))
                .toList();
        if (findings.isEmpty()) c.check(check, findings, empty());
    }
}
