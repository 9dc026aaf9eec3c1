package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import cluster.Node;
import driver.AnyClient;
import driver.NotTaken;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A driver's request that timed out leaves a starved check undecided; other failed requests do not. */
class ClientsTest {
    private static final double STARVED = 5;
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @TempDir
    private Path temp;

    private static final class Idle implements AnyClient {
        @Override
        public void close() {}
    }

    private Verdict ofACountAfter(Exception answer) {
        return TestCase.run(temp, List.of(), STARVED, c -> {
                    var node = c.closeAtEnd(new Node(c, "n1", List.of(), List.of("sleep", "60"), Map.of()));
                    node.start();
                    var clients = c.closeAtEnd(new Clients<>(c.trail(), Idle::new, node));
                    assertThrows(
                            answer.getClass(),
                            () -> clients.ask(
                                    "set deadline",
                                    _ -> {
                                        throw answer;
                                    },
                                    LIMIT));
                    c.check("writes.all-there", 0, is(1));
                })
                .verdict();
    }

    @Test
    void oneThatTimedOutLeavesItUndecided() {
        assertThat(ofACountAfter(new IOException(new SocketTimeoutException())), is(Verdict.INCONCLUSIVE));
        assertThat("words decide nothing", ofACountAfter(new IOException("read timed out")), is(Verdict.FAIL));
    }

    @Test
    void oneThatAKillEndedDoesNot() {
        assertThat(ofACountAfter(new IOException("Connection reset")), is(Verdict.FAIL));
    }

    @Test
    void oneThatAFollowerSentOnDoesNot() {
        assertThat(ofACountAfter(new NotTaken("ask node 2")), is(Verdict.FAIL));
    }
}
