package benchmark;

import benchmark.HuntResult.Finding;
import benchmark.HuntResult.Status;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Unchecked;
import kit.Verdict;
import kit.text.Json;

/** Turns the runner's events and the files of a hunt into its result. */
final class HuntReader {
    private HuntReader() {}

    /** The runner's last message explains a run in which no case ended. */
    static HuntResult read(List<JsonNode> events, Duration budget, String lastMessage) {
        Optional<JsonNode> ended = named(events, "case-ended").findFirst();
        if (ended.isEmpty()) return HuntResult.notRun(Status.SETUP_ERROR, lastMessage);
        Path folder = Path.of(ended.get().path("folder").asText());
        String verdict = ended.get().path("verdict").asText();
        String reason = ended.get().path("reason").asText().lines().findFirst().orElse(verdict);
        JsonNode hunt = readIfPresent(folder.resolve("hunt.json"));
        if (hunt.path("clusters").asInt() == 0 && !hunt.has("crashStates"))
            return HuntResult.notRun(Status.SETUP_ERROR, reason);

        List<Finding> findings = findings(events, hunt, folder);
        // also true without that event, which a killed runner never sends
        boolean interrupted = named(events, "run-ended")
                .allMatch(event -> event.path("interrupted").asBoolean());
        if (interrupted) return new HuntResult(Status.UNDECIDED, "the hunt was stopped before its end", findings);
        if (verdict.equals("ERROR") || verdict.equals("SKIP"))
            return new HuntResult(Status.SETUP_ERROR, reason, findings);
        boolean isUnconfirmed = reason.contains("unconfirmed") && !findings.isEmpty();
        if (!verdict.equals("FAIL")
                && !isUnconfirmed
                && !Verdict.valueOf(verdict).good()) return new HuntResult(Status.UNDECIDED, reason, findings);
        long huntedMs = hunt.path("huntedMs").asLong();
        if (huntedMs < budget.toMillis())
            return new HuntResult(Status.UNDECIDED, "the hunt ended after only " + huntedMs / 1000 + " s", findings);
        return new HuntResult(Status.COMPLETE, "", findings);
    }

    private static List<Finding> findings(List<JsonNode> events, JsonNode hunt, Path folder) {
        List<Finding> findings = new ArrayList<>();
        for (JsonNode found : hunt.path("findings")) {
            JsonNode schedule = schedule(folder, found.path("cluster").asText());
            findings.add(new Finding(
                    found.path("title").asText(),
                    found.path("counterexample").asText(),
                    found.path("firstMs").asLong(),
                    found.path("cpuMs").asLong(),
                    schedule.path("nodes").asInt(),
                    Json.values(schedule.path("steps")).map(JsonNode::asText).collect(Collectors.joining("\n")),
                    // older files say it only in the title
                    found.path("known").asBoolean(found.path("title").asText().endsWith(", known"))));
        }
        // a check that fails at the end of the case is not in hunt.json
        for (JsonNode failed : named(events, "check-failed").toList()) {
            var late = new Finding(
                    failed.path("check").asText(),
                    failed.at("/failure/got").asText(),
                    hunt.path("huntedMs").asLong(),
                    hunt.path("cpuMs").asLong(),
                    0,
                    "",
                    false);
            if (findings.stream()
                    .noneMatch(finding -> !finding.inLedger() && finding.check().equals(late.check())))
                findings.add(late);
        }
        return findings;
    }

    /** A simulated hunt names the run, whose file has the cluster's name too: {@code run3-c2-schedule.json}. */
    private static JsonNode schedule(Path folder, String cluster) {
        String name = Pattern.quote(cluster) + "(-c\\d+)?-schedule\\.json";
        return Leftovers.entries(folder).stream()
                .filter(file -> file.getFileName().toString().matches(name))
                .min(Path::compareTo)
                .map(HuntReader::readIfPresent)
                .orElse(Json.MAPPER.missingNode());
    }

    private static Stream<JsonNode> named(List<JsonNode> events, String name) {
        return events.stream().filter(event -> event.path("event").asText().equals(name));
    }

    private static JsonNode readIfPresent(Path file) {
        if (!Files.exists(file)) return Json.MAPPER.missingNode();
        return Unchecked.get("cannot read " + file, () -> Json.MAPPER.readTree(file.toFile()));
    }
}
