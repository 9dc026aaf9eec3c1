package kit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.text.Json;
import kit.text.ResultFile;
import kit.text.Secrets;

/**
 * What one case came to: the content of its {@code result.json}, from which every report is made.
 * Times are milliseconds; {@code atMs} counts from the start of the case.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Result(String name, String description, String target, long seed, Verdict verdict, String reason,
                     String startedAt, long durationMs, long setUpMs, List<StepResult> steps, List<CheckResult> checks, List<FaultResult> faults,
                     List<NodeResult> nodes, List<String> notes, Conditions conditions) {
    private static final int NAMED = 3;

    public Result {
        if (conditions == null) conditions = Conditions.NONE; // older results have none
    }

    public Result(String name, String description, String target, long seed, Verdict verdict, String reason,
        String startedAt, long durationMs, long setUpMs, List<StepResult> steps, List<CheckResult> checks,
        List<FaultResult> faults, List<NodeResult> nodes, List<String> notes) {
        this(name, description, target, seed, verdict, reason, startedAt, durationMs, setUpMs, steps, checks, faults,
            nodes, notes, null);
    }

    /**
     * The conditions under which the case ran.
     *
     * @param starved whether it is INCONCLUSIVE because other programs took the CPU time or the memory
     * @param usedOptions the given flags that the case or its target read
     * @param appliedFaults the names of the faults that hit a server, also in the trials of a search
     * @param cutShort whether the case failed, and did not reach its end
     */
    public record Conditions(boolean starved, Set<String> usedOptions, Set<String> appliedFaults, boolean cutShort) {
        public static final Conditions NONE = new Conditions(false, Set.of(), Set.of(), false);
    }

    public record StepResult(String title, Verdict verdict, long atMs, long durationMs) {}

    /** All evaluations of one check id; {@code failures} keeps the first few. */
    public record CheckResult(String id, Verdict verdict, int evaluations, int failed, long atMs, List<Failure> failures) {
        /** The anomalies of the failures that have a checker's picture. */
        public List<String> historyAnomalies() {
            return failures.stream().filter(it -> it.picture != null && it.symptom.calls().isEmpty())
                .map(it -> it.symptom.anomaly()).filter(anomaly -> !anomaly.isEmpty()).toList();
        }

        /** Results of old do not tell it, and keep their order. */
        private long firstFailedMs() { return failures.stream().map(Failure::atMs).filter(Objects::nonNull).findFirst().orElse(Long.MAX_VALUE); }
    }

    /**
     * Why one evaluation failed: the step, the exchanges before it, what was expected and what came.
     *
     * @param picture of it, a file beside the result; null where there is none
     * @param atMs when it failed; null in results of old
     * @param log what servers logged last, where one of them ended or the case could not go on; else null
     * @param kind null in older results, and for an outdated row of a ledger
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Failure(String step, List<String> asked, String expected, String got, String picture, Long atMs, List<String> log,
        FailureKind kind, Symptom symptom) {
        public Failure {
            if (symptom == null) symptom = Symptom.NONE; // older results have none
        }

        public Failure(String step, List<String> asked, String expected, String got, String picture, Long atMs,
            List<String> log, FailureKind kind) {
            this(step, asked, expected, got, picture, atMs, log, kind, Symptom.NONE);
        }

        public Failure(String step, List<String> asked, String expected, String got, String picture, Long atMs,
            List<String> log) {
            this(step, asked, expected, got, picture, atMs, log, null);
        }

        public Failure(String step, List<String> asked, String expected, String got, String picture) { this(step, asked, expected, got, picture, null, null); }

        public Failure(String step, List<String> asked, String expected, String got) { this(step, asked, expected, got, null); }

        /** What it got; for a node's exit, with the node's last log lines. */
        public String counterexample() {
            return Stream.ofNullable(log).flatMap(List::stream).filter(lines -> lines.startsWith(got)).findFirst().orElse(got);
        }

        /** The same, with these words appended to what it got. */
        public Failure withCause(String cause) { return new Failure(step, asked, expected, got + Secrets.mask(cause), picture, atMs, log, kind, symptom); }

        Failure showing(Symptom seen) { return new Failure(step, asked, expected, got, picture, atMs, log, kind, seen); }

        Failure expecting(String other) { return new Failure(step, asked, other, got, picture, atMs, log, kind, symptom); }
    }

    /**
     * One fault: what was broken, from when until when, and what proved that it took effect and was undone. Without
     * {@code untilMs} it lasted to the end of the case; without {@code witness} it left none, and the case is INCONCLUSIVE.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FaultResult(String name, String target, long atMs, Long untilMs, String witness, String undone) {}

    public enum NodeState { @JsonProperty("up") UP, @JsonProperty("paused") PAUSED, @JsonProperty("dead") DEAD }

    /** A server process of the case; each state lasts to the next change, or to the end of the case. */
    public record NodeResult(String id, List<StateChange> changes) {}

    /** @param how what made it so, such as "pid 4711" or "exit code 137" */
    public record StateChange(long atMs, NodeState state, String how) {}

    /** A case that could not even begin, such as one that does not compile, or whose header cannot be read. */
    public static Result broken(String name, String description, String target, Verdict verdict, String reason) {
        return new Result(name, description, target, 0, verdict, reason, Instant.now().toString(), 0, 0, List.of(), List.of(), List.of(), List.of(), List.of());
    }

    public static Result broken(Header header, String target, Verdict verdict, String reason) {
        return broken(header.name(), header.description(), target, verdict, reason);
    }

    /** The same result with another verdict, such as that of a worker that died before the case's end. */
    public Result judged(Verdict other, String why, long tookMs) {
        return new Result(name, description, target, seed, other, why, startedAt, tookMs, setUpMs, steps, checks, faults, nodes, notes,
            conditions);
    }

    /** The same result as INCONCLUSIVE, so that the runner repeats its case alone. */
    Result starved(String why) {
        return new Result(name, description, target, seed, Verdict.INCONCLUSIVE, why, startedAt, durationMs, setUpMs,
            steps, checks, faults, nodes, notes,
            new Conditions(true, conditions.usedOptions, conditions.appliedFaults, false));
    }

    /** The same result with this seed and further notes. */
    public Result with(long otherSeed, List<String> furtherNotes) {
        return new Result(name, description, target, otherSeed, verdict, reason, startedAt, durationMs, setUpMs, steps,
            checks, faults, nodes, Stream.concat(notes.stream(), furtherNotes.stream()).toList(), conditions);
    }

    /** The counts and times that follow a verdict on the console. */
    public String effort() {
        return String.format(Locale.ROOT, "%d checks, %d evaluations, %.1f s (%.1f s set-up)", checks.size(),
            checks.stream().mapToInt(CheckResult::evaluations).sum(), durationMs / 1000.0, setUpMs / 1000.0);
    }

    /** The time of the first wrong answer; {@link Long#MAX_VALUE} if there is none. */
    public long firstFailedMs() {
        return checksWith(Verdict.FAIL).stream().mapToLong(CheckResult::firstFailedMs).min().orElse(Long.MAX_VALUE);
    }

    /** Whether a check failed by a wrong result, as opposed to a late or missing one. No retry takes that back. */
    public boolean sawWrongResult() {
        return verdict == Verdict.FAIL && checksWith(Verdict.FAIL).stream().flatMap(check -> check.failures().stream())
            .anyMatch(failure -> failure.kind() != null && failure.kind() != FailureKind.LIVENESS);
    }

    public String number() { return name.substring(0, 3); }

    /**
     * The checks with this verdict as a person wants to read them. Of those that failed, the first one saw the first wrong answer, which tends to explain the
     * others; a row of a ledger that is out of date explains nothing.
     */
    public List<CheckResult> telling(Verdict v) { return telling(checks, v); }

    static List<CheckResult> telling(List<CheckResult> checks, Verdict v) {
        var those = checks.stream().filter(c -> c.verdict() == v);
        return (v == Verdict.FAIL ? those.sorted(Comparator.comparingLong(CheckResult::firstFailedMs)) : those).toList();
    }

    /** Some checks in a few words: the first ones, and how many there are besides. */
    public static String brief(List<CheckResult> checks) {
        String first = checks.stream().limit(NAMED).map(CheckResult::id).collect(Collectors.joining(", "));
        return checks.size() > NAMED ? first + " and " + (checks.size() - NAMED) + " more" : first;
    }

    public List<CheckResult> checksWith(Verdict v) { return checks.stream().filter(c -> c.verdict() == v).toList(); }

    public void write(Path file) { ResultFile.keep(file, Json.indented(this)); }

    public static Result read(Path file) {
        return Unchecked.get(() -> {
            JsonNode json = Json.MAPPER.readTree(file.toFile());
            Path details = file.resolveSibling("details.json");
            if (Files.exists(details)) addDetails(Json.MAPPER.readTree(details.toFile()), json);
            return Json.MAPPER.treeToValue(json, Result.class);
        });
    }

    /** Earlier releases stored these fields in a file of their own. */
    private static void addDetails(JsonNode details, JsonNode result) {
        result.withObjectProperty("conditions").set("cutShort", details.path("cutShort"));
        for (JsonNode check : result.path("checks")) {
            JsonNode symptoms = details.path("symptoms").path(check.path("id").asText());
            for (int i = 0; i < symptoms.size(); i++)
                if (check.path("failures").path(i) instanceof ObjectNode failure)
                    failure.set("symptom", symptoms.get(i));
        }
    }
}
