package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.Repository;
import kit.os.OperatingSystem;
import kit.text.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulation.Programs;

/** The faults on single connections, between the nodes of a simulated etcd. */
@Tag("long")
class SimulatedConnectionsTest {
    private static final String NAME = "248_kv_hunt";
    private static final String NEVER_REACHED = "sim.hold follower leader 999999";
    private static final List<String> STEPS = List.of(
            "round",
            "sim.when before-send leader any 1 1000",
            "sim.hold same peer 1",
            "await 5 writes",
            "recover",
            "sim.reset leader followers 1",
            "sim.delay leader follower 1 20000",
            "optional sim.delay follower leader 999999 1000",
            NEVER_REACHED,
            "await 5 writes");

    @Test
    void theyCountOnlyIfTheirPacketWasSent() throws Exception {
        Programs.assumeSupported();
        assumeTrue(OperatingSystem.onPath("etcd").isPresent(), "no etcd on the PATH");
        String hunt = Files.readString(Repository.find().root().resolve("cases/" + NAME + ".java"));
        try (var repository = new SyntheticRepository().withFile(NAME + ".java", hunt)) {
            Path schedule = repository.root.resolve("schedule.json");
            Json.MAPPER.writeValue(schedule.toFile(), Map.of("nodes", 3, "steps", STEPS));
            String flags = "--simulate --seed 7 --target etcd --no-probes --runs 1 --schedule " + schedule;
            var ended = repository.run(flags.split(" ", -1));

            assertThat(ended.output(), ended.verdicts(), is(Map.of(NAME, "INCONCLUSIVE")));
            assertThat(ended.output(), containsString(NEVER_REACHED));
            Path folder = repository.caseFolder(NAME);
            JsonNode figures = Json.MAPPER.readTree(folder.resolve("hunt.json").toFile());
            int attempts = figures.path("rounds").asInt();
            assertThat(attempts, greaterThan(0));
            JsonNode faults = figures.path("faults");
            assertThat(faults.toString(), faults.path("sim.hold").asInt(), is(attempts));
            assertThat(faults.toString(), faults.path("sim.delay").asInt(), is(attempts));
            assertThat(faults.toString(), faults.path("sim.reset").asInt(), is(2 * attempts));
            assertThat(
                    Files.readString(folder.resolve("case.log")),
                    stringContainsInOrder("before-send at ", ", with node ", "fault connection hold of "));
        }
    }
}
