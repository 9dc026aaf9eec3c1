package benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import benchmark.HuntResult.Finding;
import benchmark.HuntResult.Status;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.text.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HuntReaderTest {
    @TempDir
    Path folder;

    private final List<JsonNode> events = new ArrayList<>();

    private ObjectNode event(String name) {
        ObjectNode event = Json.MAPPER.createObjectNode().put("event", name);
        events.add(event);
        return event;
    }

    private HuntResult read(String verdict, String hunt) throws IOException {
        Files.writeString(folder.resolve("hunt.json"), hunt);
        event("case-ended").put("verdict", verdict).put("folder", folder.toString());
        return HuntReader.read(events, Duration.ofSeconds(1), "");
    }

    @ParameterizedTest
    @CsvSource({
        "PASS,1,1000,false,COMPLETE",
        "XFAIL,1,1000,false,COMPLETE",
        "FAIL,1,1000,false,COMPLETE",
        "FAIL,1,999,false,UNDECIDED",
        "PASS,1,1000,true,UNDECIDED",
        "ERROR,1,1000,true,UNDECIDED",
        "INCONCLUSIVE,1,1000,false,UNDECIDED",
        "ERROR,1,1000,false,SETUP_ERROR",
        "FAIL,0,0,false,SETUP_ERROR",
        "SKIP,0,0,false,SETUP_ERROR"
    })
    void onlyAWholeDecidedHuntIsComplete(String verdict, int clusters, int ms, boolean interrupted, Status expected)
            throws IOException {
        event("run-ended").put("interrupted", interrupted);
        assertEquals(
                expected,
                read(verdict, Json.line(Map.of("clusters", clusters, "huntedMs", ms)))
                        .status());
    }

    @Test
    void theHuntOfAKilledRunnerIsUndecided() throws IOException {
        HuntResult result = read("ERROR", "{\"clusters\": 1}");
        assertEquals(Status.UNDECIDED, result.status());
    }

    @ParameterizedTest
    @CsvSource({"c2,c2-schedule.json", "run3,run3-c2-schedule.json"})
    void findingsGetTheirStepsAndNoFailedCheckIsLost(String cluster, String file) throws IOException {
        Files.writeString(folder.resolve(file), Json.line(Map.of("nodes", 3, "steps", List.of("kill all", "recover"))));
        event("check-failed").put("check", "248/durable");
        event("check-failed").put("check", "248/late").putObject("failure").put("got", "two leaders");
        HuntResult result = read("FAIL", """
            {"clusters": 2, "huntedMs": 1000, "cpuMs": 1900, "findings": [
              {"title": "248/durable (lost)", "firstMs": 7, "cpuMs": 13, "cluster": "%s", "counterexample": "k1"}]}
            """.formatted(cluster));
        assertEquals(
                List.of(
                        new Finding("248/durable (lost)", "k1", 7, 13, 3, "kill all\nrecover", false),
                        new Finding("248/late", "two leaders", 1000, 1900, 0, "", false)),
                result.findings());
    }
}
