package fault.states;

import com.google.common.base.Stopwatch;
import crash.cause.CrashFinding;
import crash.report.CrashReport;
import crash.report.FindingText;
import crash.search.CrashSearch;
import crash.search.Statistics;
import disk.Rules;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import kit.Case;
import kit.cli.CommandText;

/** Checks the crash states of one recorded run under one set of rules, until the first new finding. */
final class StateSearch {
    /** A restart takes about a second, and a short search must still reach crashes during recoveries. */
    private static final int STATES_PER_BATCH = 12;

    private static final int MAX_CHECKS_PER_DIAGNOSIS = 25;

    private final Case c;
    private final Rules rules;
    private final Restarts restarts;
    private final CrashReport report;
    private final CrashSearch<IntUnaryOperator> search;
    private final Stopwatch watch = Stopwatch.createUnstarted();
    private Optional<CrashFinding<?>> finding = Optional.empty();

    StateSearch(Case c, RecordedServer server, Rules rules, Duration limit) {
        this.c = c;
        this.rules = rules;
        restarts = new Restarts(c, server);
        report = new CrashReport(c);
        search = new CrashSearch<>(new ServerSubject(server, restarts, rules), c.seed())
                .threads(1)
                .batchSize(STATES_PER_BATCH)
                .maxChecks(MAX_CHECKS_PER_DIAGNOSIS)
                .excusedBy(report::isKnown)
                .stopWhen(() -> isOver(limit))
                .onFinding(this::found);
        c.context().bind(Rollback.class, new Rollback());
    }

    /** The time counts once the states are listed, so that even a short search checks some. */
    private boolean isOver(Duration limit) {
        if (!watch.isRunning() && search.statistics().states() > 0) watch.start();
        return finding.isPresent() || watch.elapsed().compareTo(limit) >= 0;
    }

    void run() {
        search.run();
        c.note(summary());
    }

    void replay(SavedState state) {
        search.replay(state.recipe());
        c.note(summary());
    }

    private void found(CrashFinding<?> found) {
        if (finding.isPresent() || report.isKnown(found)) return;
        finding = Optional.of(found);
        c.note(found.violation().check() + ": " + FindingText.of(found));
        c.note("saved in " + CommandText.path(report.save(found)) + "; again: " + SavedState.store(c, found));
    }

    private String summary() {
        if (rules != Rules.EXT4) return restarts.count() + " restarts on crash states that need a strict disk";
        Statistics done = search.statistics();
        return "checked %d of %s%d crash states, from one run and %d of its recoveries"
                .formatted(
                        done.checked(),
                        done.listing() != Statistics.Listing.ALL ? "more than " : "",
                        done.states(),
                        done.recoveries());
    }

    Optional<CrashFinding<?>> finding() {
        return finding;
    }

    /** The finding in one line. */
    Optional<String> failure() {
        return finding.map(it -> "a crash state fails %s/%s: %s"
                .formatted(
                        c.header().id(),
                        it.violation().check(),
                        it.explanation().sentence()));
    }

    /** Gives the case the known failures, and all reasons against a PASS. It must run outside the trial's rehearsal. */
    void conclude() {
        restarts.known().forEach(c::adopt);
        search.findings().stream().filter(report::isKnown).forEach(report::failCheck);
        if (finding.isPresent()) return;
        report.undecided(search.undecided());
        // a fix may leave no state that needs a strict disk
        if (rules == Rules.EXT4 || restarts.count() > 0 || search.statistics().checked() == 0)
            restarts.gap().ifPresent(c::untested);
    }
}
