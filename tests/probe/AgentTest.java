package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import probe.agent.SharedFiles;

@Tag("long")
class AgentTest {
    private static final String JAVA = System.getProperty("java.home") + "/bin/java";

    @TempDir
    private Path runs;

    @TempDir
    private Path folder;

    private String agentOption() {
        return "-javaagent:" + folder.resolve("agent.jar") + "=" + folder;
    }

    @Test
    void aJvmWhoseAgentFailsRunsWithoutIt() {
        Result result = TestCase.run(runs, c -> {
            new Probes(c).forNode(folder);
            Files.writeString(folder.resolve(SharedFiles.SETTINGS), "");
            var jvm = ChildProcess.of(JAVA, "-XX:-CreateCoredumpOnCrash", agentOption(), "-version")
                    .redirectErrorStream(true);
            c.check("log.says-so", ChildProcess.run(jvm).text(), containsString("runs without probes"));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void anAgentThatIsGivenTwiceStartsOnce() {
        Result result = TestCase.run(runs, c -> {
            new Probes(c).forNode(folder);
            ChildProcess.run(ChildProcess.of(JAVA, agentOption(), agentOption(), "-version"));
            List<Path> sessions = Leftovers.entries(folder).stream()
                    .filter(file -> file.toString().endsWith(SharedFiles.EVENTS))
                    .toList();
            c.check("agent.starts-once", sessions, hasSize(1));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void damagedEventsAreAnErrorOfTheProbes() {
        Result result = TestCase.run(runs, c -> {
            NodeProbe probe = new Probes(c).forNode(folder);
            Files.writeString(folder.resolve("1" + SharedFiles.EVENTS), "func\n");
            SharedFiles.map(folder.resolve(SharedFiles.CONTROL).toFile(), SharedFiles.CONTROL_BYTES)
                    .putInt(SharedFiles.HAS_JVM, 1);
            probe.poll();
        });
        assertThat(result.verdict(), is(Verdict.ERROR));
        assertThat(result.reason(), containsString("--no-probes"));
    }
}
