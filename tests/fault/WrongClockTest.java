package fault;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.Node;
import cluster.Port;
import cluster.Wait;
import cluster.Wait.Seen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose clock is wrong prints what it reads, and a process that it started does, too. */
@Tag("long")
class WrongClockTest {
    private static final String TELLS =
            "$|=1; fork; while(1){print time,' ',$$,\"\\n\"; select undef,undef,undef,0.05}";
    private static final long HOUR = 3600;

    @TempDir
    private Path temp;

    private Result run(Case.Body body) {
        Result result = TestCase.run(temp, body);
        assumeTrue(result.verdict() != Verdict.SKIP, String.valueOf(result.reason()));
        return result;
    }

    private static Node node(Case c, String... line) {
        var log = c.workspace().file("nodes/n1.log");
        var node = c.closeAtEnd(new Node("n1", List.of(Port.free()), List.of(line), Map.of(), log, c.trail()));
        node.start();
        return node;
    }

    /**
     * How far both processes are from the clock of this one, once they have printed more. Right after a start they may
     * still agree with it.
     */
    private static long next(Node node) throws IOException {
        int lines = Files.readAllLines(node.log()).size();
        return Wait.until("it prints the time", Node.STOP_LIMIT, node::requireAlive, () -> {
            var more = Files.readAllLines(node.log()).stream().skip(lines + 10).toList();
            Map<String, Long> last = new HashMap<>();
            long now = System.currentTimeMillis() / 1000;
            for (String line : more) last.put(line.split(" ")[1], Long.parseLong(line.split(" ")[0]) - now);
            if (last.size() < 2) return Seen.notYet("lines of " + last.size() + " processes");
            long spread = Collections.max(last.values()) - Collections.min(last.values());
            return spread < 5 ? Seen.done(Collections.max(last.values())) : Seen.notYet("two clocks");
        });
    }

    @Test
    void aNodeReadsItsOwnClockForTheBlockAlsoAfterAStart() {
        var result = run(c -> {
            var node = node(c, "sh", "-c", "perl -e '" + TELLS.replace("'", "\"") + "'; true");
            var breakable = new BreakableNode(c, node, () -> true);
            c.check("clock.before", next(node), is(both(greaterThan(-5L)).and(lessThan(5L))));
            try (var ahead = breakable.clock(Duration.ofHours(1), 0)) {
                c.check(
                        "clock.ahead",
                        next(node),
                        is(both(greaterThan(HOUR - 5)).and(lessThan(HOUR + 5))));
                try (var behind = breakable.clock(Duration.ofHours(-1), 0)) {
                    c.check(
                            "clock.behind",
                            next(node),
                            is(both(greaterThan(-HOUR - 5)).and(lessThan(-HOUR + 5))));
                }
                breakable.kill();
                node.start();
                c.checkWithin(
                        Node.STOP_LIMIT,
                        "clock.after-a-start",
                        () -> Unchecked.get(() -> next(node)),
                        is(both(greaterThan(HOUR - 5)).and(lessThan(HOUR + 5))));
            }
            c.check("clock.afterwards", next(node), is(both(greaterThan(-5L)).and(lessThan(5L))));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.faults().getFirst().witness(), matchesPattern("pid \\d+ reads \\S+Z where it is \\S+Z"));
        String[] undone = result.faults().getFirst().undone().split(" ");
        assertThat(undone[3], is(undone[7]));
    }

    @Test
    void aFastClockGains() {
        var result = run(c -> {
            var node = node(c, "perl", "-e", TELLS);
            try (var fast = new BreakableNode(c, node, () -> true).clock(Duration.ZERO, 100)) {
                Thread.sleep(1000);
                c.check("clock.gains", next(node), is(greaterThan(95L)));
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aProcessThatNeverAsksForTheTimeProvesNothing() {
        var result = run(c -> {
            c.check("case.began", true, is(true));
            new BreakableNode(c, node(c, "sleep", "60"), () -> true).clock(Duration.ofHours(1), 0);
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("none of its processes asks for the time"));
    }
}
