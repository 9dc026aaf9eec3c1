package systems.queue;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kit.Repository;
import kit.Result;
import kit.TestCase;
import kit.os.OperatingSystem;
import kit.verdict.KitFailure;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.WarmUserFolder;

/** The queue of docs/examples, judged as docs/systems/queue.md says. */
@Tag("long")
class OwnQueueTest {
    @AutoClose
    private final WarmUserFolder user = WarmUserFolder.take();

    @BeforeEach
    void copy() throws IOException {
        assumeTrue(OperatingSystem.onPath("python3").isPresent(), "no python3 on the PATH");
        user.copy("docs/examples", "broker.py", "MyQueue.java");
    }

    @Test
    void bothBugsAreFoundAndTheMendedServerPasses() throws Exception {
        assertThat(
                run("703,705 --time-scale 0.2"),
                allOf(containsString("FAIL 703/closed.comes-again"), containsString("FAIL 705/history.none-lost")));
        user.edit("broker.py", "            self.held = None\n", "            self.answer(\"BACK\")\n");
        user.edit("broker.py", "count(1)", "count(last + 1)");
        assertThat(run("703,705,710"), allOf(containsString("2 PASS, 1 SKIP"), containsString("DEAD_LETTERS")));
    }

    @Test
    void aFeatureWithoutItsMethodIsTheFaultOfTheDriver() throws Exception {
        user.edit(
                "MyQueue.java",
                "QueueServer {",
                "QueueServer { public java.util.Set<Feature> features() { return java.util.Set.of(Feature.PRIORITIES);"
                        + " }");
        assertThat(run("713"), containsString("ERROR  the driver MyQueue lacks sendUrgent()"));
    }

    @Test
    void theClientsOfAnAbortedCaseStop(@TempDir Path folder) throws Exception {
        var client = new CompletableFuture<Thread>();
        Path examples = Repository.find().root().resolve("docs/examples");
        var flags = List.of("--driver", examples + "/MyQueue.java", "--binary", examples + "/broker.py");
        Result result = TestCase.runOn("queue", folder, flags, c -> {
            Queues.start(c).work("idler", 1, _ -> client.complete(Thread.currentThread()));
            client.get();
            throw new KitFailure("disk", "it has ended");
        });
        assertThat(result.reason(), endsWith("it has ended"));
        assertThat("the client has ended", client.get().join(Duration.ofSeconds(30)), is(true));
    }

    private String run(String words) throws IOException {
        return user.execute(words + " --driver MyQueue.java --binary broker.py").text();
    }
}
