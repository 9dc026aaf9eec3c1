package search;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kit.Case;
import kit.Digests;
import kit.Unchecked;
import kit.UsageError;
import kit.text.ConfigNode;
import kit.text.Json;
import kit.text.MaskedFiles;

/**
 * What happens to a cluster in one run. It is stored as {@code schedule.json} (docs/reference/runner.md#random-runs).
 */
public record FaultSchedule(long seed, int nodes, List<ScheduleStep> steps) {
    private static final Set<String> KEYS =
            new LinkedHashSet<>(List.of("seed", "nodes", "hash", "steps", "observedMs"));
    private static final int HASH_CHARS = 12;
    private static final int MAX_STEPS_SHOWN = 30;

    public FaultSchedule {
        steps = List.copyOf(steps);
    }

    /** The schedule of {@code --schedule}. */
    public static Optional<FaultSchedule> replayed(Case c) {
        return c.options().log().schedule().map(FaultSchedule::read);
    }

    public FaultSchedule with(List<ScheduleStep> others) {
        return new FaultSchedule(seed, nodes, others);
    }

    /** The start of a SHA-256 of everything but the seed. */
    public String hash() {
        return Digests.sha256((nodes + " nodes: " + text(steps)).getBytes(StandardCharsets.UTF_8))
                .substring(0, HASH_CHARS);
    }

    private static String text(List<ScheduleStep> steps) {
        return steps.stream().map(ScheduleStep::toString).collect(Collectors.joining(", "));
    }

    /** Writes it beside the result of the case, and returns the path to show. */
    public Path store(Case c, List<Long> observedMs) {
        Path file = c.workspace().file("schedule.json");
        write(file, observedMs);
        return c.repository().shown(file);
    }

    /** @param observedMs when each step began, since the first one; fewer than steps if the run was cut short */
    public void write(Path file, List<Long> observedMs) {
        ObjectNode all = Json.MAPPER
                .createObjectNode()
                .put("seed", seed)
                .put("nodes", nodes)
                .put("hash", hash());
        steps.forEach(step -> all.withArray("steps").add(step.toString()));
        observedMs.forEach(at -> all.withArray("observedMs").add(at));
        Unchecked.run(() -> Files.write(file, MaskedFiles.masked(file, Json.indented(all))));
    }

    /** Reads a stored or handwritten schedule, which needs only nodes and steps. */
    public static FaultSchedule read(Path file) {
        if (!Files.isRegularFile(file)) throw new UsageError("--schedule " + file + ": no such file");
        return Unchecked.orThrow(
                () -> parse(file),
                e -> new UsageError("--schedule " + file + " is not a valid schedule: " + e.getMessage()));
    }

    private static FaultSchedule parse(Path file) throws IOException {
        ConfigNode all = ConfigNode.readJson(file);
        Map<String, ConfigNode> given = all.members(KEYS);
        List<ScheduleStep> steps = new ArrayList<>();
        if (given.containsKey("steps"))
            for (ConfigNode step : given.get("steps").list()) steps.add(ScheduleStep.parse(step.text()));
        int nodes = given.containsKey("nodes") ? (int) given.get("nodes").number() : 0;
        if (nodes < 1) throw new UsageError("--schedule " + file + " does not give the number of nodes");
        var read =
                new FaultSchedule(given.containsKey("seed") ? given.get("seed").number() : 0, nodes, steps);
        // a run can fail without any step; the hash then shows that none was forgotten
        if (steps.isEmpty()
                && !(given.containsKey("hash") && given.get("hash").text().equals(read.hash())))
            throw given.getOrDefault("steps", all).wrong("has no steps, so that nothing would happen");
        return read;
    }

    @Override
    public String toString() {
        return "seed " + seed + ", hash " + hash() + ", " + nodes + " nodes: " + summary();
    }

    /** Requests, which have options such as {@code key=3}, are left out of a long schedule. */
    private String summary() {
        if (steps.isEmpty()) return "nothing happens";
        if (steps.size() <= MAX_STEPS_SHOWN) return text(steps);
        String faults = text(steps.stream()
                .filter(step -> !step.toString().contains("=") && !step.isWait())
                .limit(MAX_STEPS_SHOWN)
                .toList());
        return steps.size() + " steps" + (faults.isEmpty() ? "" : ", among them " + faults);
    }
}
