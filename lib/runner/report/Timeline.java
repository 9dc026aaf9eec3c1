package runner.report;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import kit.Result;
import kit.Result.CheckResult;
import kit.Result.FaultResult;
import kit.Result.NodeResult;
import kit.Result.NodeState;
import kit.Result.StateChange;
import kit.Result.StepResult;
import kit.Verdict;
import kit.cli.FailureText;

/**
 * A case on its clock, as an inline SVG: steps, checks, and a row per node with its states and the faults that hit it; a fault
 * whose target is no node has a row of its own.
 */
final class Timeline {
    private static final int ROW_PX = Lanes.ROW_PX;
    private static final String LEGEND = "<i class=\"up\"></i>up<i class=\"paused\"></i>paused<i class=\"dead\"></i>dead<i class=\"hatched\"></i>fault";

    private final Result result;
    private final long endMs;
    private final Lanes lanes;

    private Timeline(Result result) {
        this.result = result;
        endMs = result.durationMs();
        lanes = new Lanes(startMs(result), endMs);
    }

    /** The axis leaves out the set-up: it begins with the work that leads to the first check or fault. */
    private static long startMs(Result r) {
        long workMs = Math.max(r.setUpMs(), r.steps().stream().mapToLong(StepResult::atMs).min().orElse(0));
        var events = Stream.concat(r.checks().stream().map(c -> c.atMs()), r.faults().stream().map(f -> f.atMs()));
        return Math.min(workMs, events.min(Long::compare).orElse(0L));
    }

    /** Empty when nothing happened that has a time. */
    static String of(Result result) {
        if (result.durationMs() == 0) return "";
        return new Timeline(result).draw();
    }

    private String draw() {
        lanes.row("steps", this::steps);
        lanes.row("checks", this::checks);
        for (NodeResult n : result.nodes()) lanes.row(n.id(), () -> node(n));
        List<FaultResult> own = result.faults().stream().filter(f -> nodeOf(f) == null).toList();
        for (String target : own.stream().map(FaultResult::target).distinct().toList())
            lanes.row(target, () -> own.stream().filter(f -> f.target().equals(target)).forEach(this::fault));
        return lanes.html(Timeline::tick, result.nodes().isEmpty() && result.faults().isEmpty() ? "" : LEGEND);
    }

    private void steps() {
        int number = 0;
        for (StepResult s : result.steps()) {
            String title = ++number + ". " + s.title() + ", " + seconds(s.durationMs()) + " s";
            lanes.bar("step " + shown(s, result), s.atMs(), s.atMs() + s.durationMs(), 3, ROW_PX - 6, title, lanes.percent(s.durationMs()) > 2 ? "" + number : "");
        }
    }

    /** A step in which nothing failed but what is known to fail looks so. */
    static Verdict shown(StepResult s, Result result) {
        if (s.verdict() != Verdict.FAIL) return s.verdict();
        return failedIn(s, result.checksWith(Verdict.XFAIL)) && !failedIn(s, result.checksWith(Verdict.FAIL)) ? Verdict.XFAIL : Verdict.FAIL;
    }

    private static boolean failedIn(StepResult s, List<CheckResult> checks) { return checks.stream().anyMatch(c -> c.failures().stream().anyMatch(f -> f.step().equals(s.title()))); }

    private void checks() {
        for (CheckResult c : result.checks()) {
            boolean quiet = c.verdict() == Verdict.PASS;
            List<Long> failedMs = c.failures().stream().map(Result.Failure::atMs).filter(Objects::nonNull).toList();
            for (long atMs : failedMs.isEmpty() ? List.of(c.atMs()) : failedMs)
                lanes.tick(c.verdict().name(), atMs, quiet ? 8 : 3, c.verdict() + " " + c.id() + FailureText.count(c) + " at " + seconds(atMs) + " s");
        }
    }

    private void node(NodeResult node) {
        List<StateChange> changes = node.changes();
        for (int i = 0; i < changes.size(); i++) {
            StateChange c = changes.get(i);
            long until = i + 1 < changes.size() ? changes.get(i + 1).atMs() : endMs;
            String state = c.state().name().toLowerCase(Locale.ROOT);
            String text = c.state() != NodeState.UP && lanes.percent(until - c.atMs()) > 6 ? state : "";
            lanes.bar("state " + state, c.atMs(), until, 5, ROW_PX - 10, node.id() + " " + state + " from " + seconds(c.atMs()) + " to " + seconds(until) + " s: " + c.how(), text);
        }
        result.faults().stream().filter(f -> node.id().equals(nodeOf(f))).forEach(this::fault);
    }

    /** The node that a fault hits: its target, or the first part of a path on its disk. */
    private String nodeOf(FaultResult f) {
        return result.nodes().stream().map(NodeResult::id).filter(id -> f.target().equals(id) || f.target().startsWith(id + "/")).findFirst().orElse(null);
    }

    static String told(FaultResult f) {
        return f.name() + " of " + f.target() + " from " + seconds(f.atMs()) + " s to "
            + (f.untilMs() == null ? "the end" : seconds(f.untilMs()) + " s")
            + (f.witness() == null ? ", without a witness" : ": " + f.witness());
    }

    private void fault(FaultResult f) {
        long until = f.untilMs() == null ? endMs : f.untilMs();
        boolean ownRow = nodeOf(f) == null;
        lanes.bar("fault" + (f.untilMs() == null ? " open" : "") + (f.witness() == null ? " unproven" : ""), f.atMs(), until, 2, ROW_PX - 4, told(f), ownRow && lanes.percent(until - f.atMs()) > 6 ? f.name() : "");
    }

    private static String tick(long ms) { return seconds(ms).replaceFirst("\\.?0+$", "") + " s"; }

    static String seconds(long ms) { return String.format(Locale.ROOT, "%.3f", ms / 1000.0); }
}
