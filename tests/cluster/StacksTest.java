package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.Wait.Seen;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kit.Result;
import kit.TestCase;
import kit.TextFile;
import kit.Verdict;
import kit.os.ClassPath;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StacksTest {
    @TempDir
    private Path folder;

    /** A JVM that waits for ever. */
    static final class Stuck {
        public static void main(String[] args) throws InterruptedException {
            System.out.println("ready to serve");
            Thread.currentThread().join();
        }
    }

    private String stacksOf(Consumer<List<Node>> save, boolean survives, String... command) throws IOException {
        Result result = TestCase.run(folder, c -> {
            Node node = c.closeAtEnd(new Node(c, "n1", List.of(), List.of(command), Map.of()).judged());
            node.worksIn(folder);
            node.start();
            Wait.until(
                    "it is up",
                    Duration.ofMinutes(1),
                    node,
                    () -> Seen.when(TextFile.of(node.log()).contains("ready to serve"), "not yet"));
            save.accept(List.of(node));
            c.checkWithin(Duration.ofSeconds(10), "node.survives", node::isAlive, is(survives));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        return TextFile.of(folder.resolve("999_test/nodes/n1.stacks.txt"));
    }

    @Test
    void aJvmGivesItsStacksAndGoesOn() throws IOException {
        String java = ProcessHandle.current().info().command().orElseThrow();
        assertThat(
                stacksOf(Stacks::save, true, java, "-cp", ClassPath.OWN, Stuck.class.getName()),
                containsString("StacksTest$Stuck.main"));
    }

    @Test
    void aGoProgramGivesItsGoroutines() throws IOException {
        assumeTrue(OperatingSystem.onPath("etcd").isPresent(), "needs etcd");
        assertThat(
                stacksOf(
                        Stacks::saveBeforeEnd,
                        false,
                        "etcd",
                        "--listen-client-urls=http://127.0.0.1:0",
                        "--advertise-client-urls=http://127.0.0.1:0",
                        "--listen-peer-urls=http://127.0.0.1:0"),
                containsString("goroutine 1 "));
    }

    @Test
    void anotherProgramGetsNoSignal() throws IOException {
        assertThat(
                stacksOf(Stacks::saveBeforeEnd, true, "sh", "-c", "echo ready to serve; exec sleep 900"),
                startsWith("=== pid"));
    }
}
