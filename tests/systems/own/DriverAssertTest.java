package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import cluster.Node;
import deploy.Deployment;
import deploy.NodeGroup;
import driver.KeyValueServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Repository;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A false {@code assert} of a driver fails the case, also where an exception stands for a node that is down. */
class DriverAssertTest {
    private static final String DRIVER = """
        package mine;
        public class Strict extends systems.own.TinyDriver {
            public Strict() { super("none"); }
            public driver.Told tell(driver.Place node) { assert false : "two leaders"; return null; }
            public Client connect(driver.Place node) { assert false : "no greeting"; return null; }
        }
        """;

    @TempDir
    private Path folder;

    private OwnServer<KeyValueServer> own;

    @BeforeEach
    void load() throws IOException {
        Path file = Files.writeString(folder.resolve("Strict.java"), DRIVER);
        own = OwnServer.of(file, KeyValueServer.class, Repository.find());
    }

    private void assertFailsWith(String message, Case.Body body) {
        Result result = TestCase.run(folder, body);
        List<Result.CheckResult> failed = result.checksWith(Verdict.FAIL);
        assertThat(
                result.reason(),
                failed.stream().map(Result.CheckResult::id).toList(),
                is(List.of("999/client.assertions-hold")));
        assertThat(failed.getFirst().failures().getFirst().got(), startsWith("java.lang.AssertionError: " + message));
    }

    @Test
    void whileItConnects() {
        assertFailsWith("no greeting", c -> {
            var node = c.closeAtEnd(new Node(c, "n1", List.of(), List.of("sleep", "60"), Map.of()));
            node.start();
            var clients =
                    c.closeAtEnd(new Clients<>(c.trail(), () -> own.server().connect(null), node));
            assertThrows(Exception.class, () -> clients.ask("get", _ -> "", Duration.ofSeconds(10)));
        });
    }

    @Test
    void whileItAsksForAStatus() {
        assertFailsWith("two leaders", c -> {
            var nodes = new OwnNodes(c, Deployment.local(c), NodeGroup.numbered("", List.of(1)), own);
            assertThrows(Exception.class, () -> nodes.request(() -> own.server().tell(nodes.place(1))));
        });
    }
}
