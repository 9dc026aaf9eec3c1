package systems.kv;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import hunt.Hunt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.UserFolder;
import systems.KeyValue;

class ScheduleSizeTest {
    @Test
    void aScheduleForFiveNodesDoesNotRunOnThree(@TempDir Path folder) throws IOException {
        new UserFolder(folder).copy("tests/systems/kv", "voters.py");
        Path driver = Files.writeString(folder.resolve("store.yaml"), """
            kind: key-value
            command: python3 ./voters.py node {client.port}
            client: python3 ./voters.py client ok
            """);
        Path schedule = Files.writeString(folder.resolve("five.json"), """
            {"nodes": 5, "steps": ["round", "kill leader"]}
            """);
        Result result = TestCase.runOn(
                "ferrium",
                folder,
                List.of("--driver=" + driver, "--schedule=" + schedule),
                c -> Hunt.run(c, setup -> KeyValue.huntTarget(c, setup)));
        assertThat(result.reason(), containsString("begin it with the step 'settings nodes=5'"));
        assertThat(result.verdict(), is(Verdict.ERROR));
    }
}
