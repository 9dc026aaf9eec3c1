package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import deploy.Launch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.TestCase;
import kit.os.ClassPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterruptibleTest {
    @Test
    void nodesGetSigintThoughCasebookIgnoresIt(@TempDir Path temp) {
        List<String> line = new ArrayList<>(List.of("sh", "-c", "trap '' INT; exec \"$@\"", "sh"));
        line.addAll(ChildProcess.java("-cp", ClassPath.OWN, InterruptibleTest.class.getName(), temp.toString()));
        assertThat(ChildProcess.output(line), containsString("exit codes [7, 7]"));
    }

    /** Runs a server that interrupts itself, alone and with a sidecar. A shell cannot trap an ignored signal. */
    static void main(String[] args) {
        List<String> server = List.of("sh", "-c", "trap 'exit 7' INT; sleep 0.1; kill -INT $$");
        List<String> withSidecar =
                Launch.of(server).withSidecars(List.of(List.of("sleep", "60"))).firstCommand();
        List<Integer> exitCodes = new ArrayList<>();
        TestCase.run(Path.of(args[0]), c -> {
            var node = c.closeAtEnd(new Node(c, "n1", List.of(), server, Map.of()));
            exitCodes.add(node.runOnce(server, Duration.ofMinutes(1)));
            exitCodes.add(node.runOnce(withSidecar, Duration.ofMinutes(1)));
            c.check("node.has-ended", node.isAlive(), is(false));
        });
        System.out.println("exit codes " + exitCodes);
    }
}
