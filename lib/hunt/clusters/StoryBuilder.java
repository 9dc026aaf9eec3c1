package hunt.clusters;

import com.google.common.collect.Streams;
import deploy.Deployment;
import hunt.execution.EventLog;
import hunt.execution.RoundState;
import hunt.execution.Trace;
import hunt.finding.RelatedOperations;
import hunt.finding.Signature;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import hunt.finding.StoryOperation;
import hunt.signals.ClusterLogs;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.FailureKind;
import kit.Finding;
import kit.Result;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/** Puts the operations, faults, disk losses and log lines of one cluster on one clock. */
final class StoryBuilder {
    private static final int MAX_WARNINGS = 8;
    private static final int MAX_FIRST_ERRORS = 3;
    private static final int MAX_OTHER_LINES = 4;
    private static final int MAX_LOG_LINES = 2000;
    private static final int MAX_HEALTHY_TEMPLATES = 100_000;
    private static final Pattern RESTORE = Pattern.compile("(?i)\\b(restored?|recovered from|applied) snapshot\\b");

    private final Case c;
    private final Deployment deployment;
    private final EventLog events;
    private final ClusterLogs logs;
    private final Set<String> healthyTemplates;
    private final long originMs = System.currentTimeMillis();
    private final long originNanos = System.nanoTime();
    private final long originOfCaseMs;
    private long roundMs;

    /**
     * A story, with the time at which its bug probably struck.
     *
     * @param suspectMs that of the most related write, or else of the finding
     */
    record Draft(Story story, long suspectMs) {}

    /** The templates are shared by all clusters of a hunt. */
    StoryBuilder(Case c, Deployment deployment, EventLog events, ClusterLogs logs, Set<String> healthyTemplates) {
        this.c = c;
        this.deployment = deployment;
        this.events = events;
        this.logs = logs;
        this.healthyTemplates = healthyTemplates;
        originOfCaseMs = originMs - c.elapsedMs();
    }

    void roundBegins(int number) {
        roundMs = System.currentTimeMillis();
        events.add(StoryEvent.Kind.ROUND, List.of(), "round " + number + " begins");
    }

    void clusterPassed() {
        if (healthyTemplates.size() < MAX_HEALTHY_TEMPLATES)
            healthyTemplates.addAll(logs.firstLines().keySet());
    }

    Draft build(Finding finding, RoundState round) {
        List<StoryEvent> newLines = newLines(finding.failure().counterexample());
        long endMs = System.currentTimeMillis();
        List<StoryOperation> related = finding.failure().kind() == FailureKind.SAFETY
                ? RelatedOperations.of(
                        finding.symptom().key(), finding.failure().got(), round.operations())
                : List.of();
        List<StoryEvent> all = new ArrayList<>(events.until(endMs));
        related.forEach(op -> all.add(event(op)));
        all.addAll(diskLosses());
        if (finding.failure().kind() == FailureKind.LIVENESS) {
            all.addAll(events.statusesAt(endMs));
            all.addAll(RepeatedLines.before(endMs, logs.latest()));
        }
        newLines.forEach(
                line -> all.add(StoryEvent.at(line.atMs(), line.nodes(), StoryEvent.Kind.NEW_LOG, line.text())));
        all.add(StoryEvent.at(endMs, List.of(), StoryEvent.Kind.FINDING, "found: " + Signature.title(finding)));
        all.addAll(all.size() - 1, nearestLines(story(all), newLines));
        return new Draft(
                story(all),
                related.stream()
                        .filter(StoryOperation::writes)
                        .findFirst()
                        .map(op -> millis(op.callNanos()))
                        .orElse(endMs));
    }

    private Story story(List<StoryEvent> all) {
        List<StoryEvent> masked = all.stream()
                .map(it -> new StoryEvent(it.atMs(), it.untilMs(), it.nodes(), it.kind(), Secrets.mask(it.text())))
                .toList();
        return new Story(deployment.ids(), ZoneId.systemDefault().getId(), roundMs, masked);
    }

    private long millis(long nanos) {
        return originMs + (nanos - originNanos) / 1_000_000;
    }

    private StoryEvent event(StoryOperation op) {
        var call = StoryEvent.at(millis(op.callNanos()), List.of(op.node()), StoryEvent.Kind.OPERATION, op.text());
        return op.returnNanos() == Long.MAX_VALUE ? call : call.until(millis(op.returnNanos()));
    }

    private List<StoryEvent> diskLosses() {
        List<StoryEvent> losses = new ArrayList<>();
        for (Result.FaultResult fault : c.faults()) {
            long atMs = originOfCaseMs + fault.atMs();
            if (atMs < originMs || !fault.name().equals("power loss") || fault.witness() == null) continue;
            List<Integer> nodes = deployment.ids().stream()
                    .filter(id -> deployment.node(id).process().id().equals(fault.target()))
                    .toList();
            losses.add(StoryEvent.at(
                    atMs,
                    nodes,
                    StoryEvent.Kind.DISK,
                    "loses power: " + StringUtils.substringAfter(fault.witness(), ": ")));
        }
        return losses;
    }

    /**
     * A warning counts also from an earlier round, since its damage may show only later. The first errors stay however
     * many warnings follow, since these are often their consequences.
     */
    private List<StoryEvent> newLines(String counterexample) {
        Map<String, StoryEvent> first = logs.firstLines();
        first.keySet().removeIf(healthyTemplates::contains);
        first.values().removeIf(line -> counterexample.contains(line.text().strip()));
        List<StoryEvent> latestFirst = List.copyOf(first.values()).reversed();
        Stream<StoryEvent> errors = first.values().stream()
                .filter(line -> LogLevels.isError(line.text()) && line.atMs() > originMs)
                .limit(MAX_FIRST_ERRORS);
        Stream<StoryEvent> warnings = latestFirst.stream()
                .filter(line -> LogLevels.isWarning(line.text()) && line.atMs() > originMs)
                .limit(MAX_WARNINGS);
        Stream<StoryEvent> others = latestFirst.stream()
                .filter(line -> !LogLevels.isWarning(line.text()) && line.atMs() > roundMs)
                .limit(MAX_OTHER_LINES);
        Set<StoryEvent> shown = Streams.concat(errors, warnings, others).collect(Collectors.toSet());
        return first.values().stream().filter(shown::contains).toList();
    }

    private List<StoryEvent> nearestLines(Story story, List<StoryEvent> shown) {
        long startMs = story.startMs();
        List<StoryEvent> lines = logs.latest().stream()
                .filter(line -> line.atMs() >= startMs && line.atMs() <= story.endMs() && !shown.contains(line))
                .toList();
        return LogSelection.nearest(lines, story.distance(), MAX_LOG_LINES).stream()
                .map(StoryBuilder::markSnapshot)
                .toList();
    }

    /** Healthy rounds have such lines, too, but they tell how a node got its state. */
    private static StoryEvent markSnapshot(StoryEvent line) {
        boolean marks =
                Trace.showsTransfer(line.text()) || RESTORE.matcher(line.text()).find();
        return marks ? StoryEvent.at(line.atMs(), line.nodes(), StoryEvent.Kind.SNAPSHOT, line.text()) : line;
    }
}
