package systems.kv;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import hunt.Hunt;
import hunt.Idle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import runner.UserFolder;
import systems.KeyValue;

/** Replaces a member whose first removal fails, and then lets something happen to it. */
@Tag("long")
class MemberReplacementTest {
    @TempDir
    private Path folder;

    private Result replace(String outcome, String events) throws IOException {
        new UserFolder(folder).copy("tests/systems/kv", "voters.py");
        Path driver = Files.writeString(folder.resolve("store.yaml"), """
            kind: key-value
            features: membership
            command: python3 ./voters.py node {client.port}
            client: python3 ./voters.py client %s %s
            """.formatted(outcome, events));
        Case.Body hunt = c -> Hunt.run(c, setup -> KeyValue.huntTarget(c, setup));
        String steps = "settings disk-mode=real; round operations=set load=light; replace-member 3; await actions"
                + "; idle; wait 2500; kill 3; kill 2; recover";
        return TestCase.runOn(
                "ferrium",
                folder,
                List.of("--seed=1", "--nodes=3", "--time-scale=0.1", "--driver=" + driver),
                Idle.replaying(hunt, steps.split("; ")));
    }

    @Test
    void aMemberMayExitWhenALateRequestRemovesIt() throws IOException {
        Result result = replace("unknown", "removal exit");
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @ParameterizedTest
    @CsvSource({
        "unknown, exit, cluster.no-node-ends-by-itself",
        "fail, early-exit, cluster.no-node-ends-by-itself",
        "fail, removal, cluster.voters-agree-in-time"
    })
    void aLossThatNoLateRequestExplainsFails(String outcome, String events, String check) throws IOException {
        Result result = replace(outcome, events);
        assertThat(result.reason(), result.checksWith(Verdict.FAIL).toString(), containsString(check));
    }
}
