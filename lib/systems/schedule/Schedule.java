package systems.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kit.Digests;
import kit.Handwritten;
import kit.Json;
import kit.Unchecked;
import kit.UsageError;
import search.Dice;

/**
 * What happens to a cluster in one random run: a function of its seed alone (docs/testing.md#random-runs). Every step makes sense where it
 * stands: a node is killed that runs, a link is cut that was whole.
 */
public record Schedule(long seed, int nodes, List<Step> steps) {
    private static final Set<String> MEMBERS = new LinkedHashSet<>(List.of("seed", "nodes", "hash", "steps", "observedMs"));
    private static final int SMALLEST = 3;
    private static final int LARGEST = 7;
    private static final int HASH_CHARS = 12;
    private static final int MOST_TOLD = 30;

    public Schedule {
        steps = List.copyOf(steps);
        List<Step> useless = new ArrayList<>(steps);
        Standing.sensible(nodes, steps).forEach(useless::remove);
        if (!useless.isEmpty()) throw new UsageError("'%s' does nothing where it stands; leave it out, or undo first what it repeats: %d nodes: %s"
            .formatted(useless.getFirst(), nodes, words(steps)));
    }

    /** Three to seven nodes, no more than {@code maxNodes}. */
    public static Schedule drawn(long seed, Alphabet alphabet, int maxNodes) {
        var dice = new Dice(seed);
        int nodes = dice.between(SMALLEST, Math.max(SMALLEST, Math.min(LARGEST, maxNodes)));
        return new Schedule(seed, nodes, alphabet.steps(dice, nodes));
    }

    /** The same without some steps, and those that then make no sense. */
    Schedule with(int nodes, List<Step> steps) { return new Schedule(seed, nodes, Standing.sensible(nodes, steps)); }

    /** Of everything that it says but the seed: the beginning of a SHA-256. */
    public String hash() { return Digests.sha256((nodes + " nodes: " + words(steps)).getBytes(UTF_8)).substring(0, HASH_CHARS); }

    private static String words(List<Step> steps) { return steps.stream().map(Step::toString).collect(Collectors.joining(", ")); }

    /** @param observedMs when each step was taken, since the first one; fewer than there are steps when the run was cut short */
    void write(Path file, List<Long> observedMs) {
        ObjectNode all = Json.MAPPER.createObjectNode().put("seed", seed).put("nodes", nodes).put("hash", hash());
        steps.forEach(step -> all.withArray("steps").add(step.toString()));
        observedMs.forEach(at -> all.withArray("observedMs").add(at));
        Unchecked.run(() -> Json.MAPPER.writerWithDefaultPrettyPrinter().writeValue(file.toFile(), all));
    }

    /** Reads what {@link #write} wrote, or a person did; of its members only nodes and steps are needed. @throws UsageError when it is no schedule */
    static Schedule read(Path file) {
        try {
            if (!Files.isRegularFile(file)) throw new UsageError("--schedule " + file + ": no such file");
            Handwritten all = Handwritten.read(file, Json.MAPPER.getFactory());
            Map<String, Handwritten> given = all.members(MEMBERS);
            List<Step> steps = new ArrayList<>();
            if (given.containsKey("steps")) for (Handwritten step : given.get("steps").list()) steps.add(Step.parse(step.text()));
            int nodes = given.containsKey("nodes") ? (int) given.get("nodes").number() : 0;
            if (nodes < 1) throw new UsageError("--schedule " + file + " names no number of nodes");
            var read = new Schedule(given.containsKey("seed") ? given.get("seed").number() : 0, nodes, steps);
            // what a run failed without is no step at all; then the file has the hash of that, and nobody forgot them
            if (steps.isEmpty() && !(given.containsKey("hash") && given.get("hash").text().equals(read.hash()))) throw given.getOrDefault("steps", all).wrong("has no steps, so that nothing would happen");
            return read;
        } catch (IOException e) {
            throw new UsageError("--schedule " + file + " is no schedule: " + e.getMessage());
        }
    }

    @Override public String toString() { return "seed " + seed + ", hash " + hash() + ", " + nodes + " nodes: " + told(); }

    /** A run of hundreds of requests is told by what happens to nodes. */
    private String told() {
        if (steps.isEmpty()) return "nothing happens";
        if (steps.size() <= MOST_TOLD) return words(steps);
        String faults = words(steps.stream().filter(step -> !(step instanceof Step.Ask)).toList());
        return steps.size() + " steps" + (faults.isEmpty() ? "" : ", among them " + faults);
    }
}
