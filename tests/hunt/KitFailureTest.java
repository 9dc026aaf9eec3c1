package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import kit.Case;
import kit.FailureKind;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.os.Sockets;
import kit.verdict.KitComponent;
import kit.verdict.KitFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure of Casebook itself is an ERROR, and never a finding. */
class KitFailureTest {
    private final KitFailure failure = new KitFailure("disk", "out of memory");
    private final KitComponent broken = () -> {
        throw failure;
    };

    @TempDir
    private Path folder;

    @Test
    void aBrokenComponentGivesAnErrorHoweverTheCaseGoesOn() {
        List<Case.Body> endings = List.of(
                c -> c.check("data.is-kept", 1, is(1)),
                c -> c.check("data.is-kept", 0, is(1)),
                c -> c.rehearse(() -> c.check("data.is-kept", 0, is(1))),
                _ -> Files.delete(folder.resolve("missing")));
        for (Case.Body ending : endings)
            assertError(TestCase.run(folder, c -> {
                c.served();
                c.closeAtEnd(broken);
                ending.run(c);
            }));
    }

    @Test
    void aWrappedFailureIsRecognized() {
        assertError(TestCase.run(folder, c -> {
            c.served();
            c.observe(() -> CompletableFuture.failedFuture(failure).join());
        }));
    }

    @Test
    void anotherThreadEndsAWaitingCase() {
        assertError(TestCase.run(folder, c -> {
            Thread.startVirtualThread(() -> c.kitFailed(failure));
            new CountDownLatch(1).await();
        }));
    }

    @Test
    void anEarlierFindingStays() {
        Result result = TestCase.run(folder, c -> {
            c.check("node.recovers", 0, FailureKind.liveness(is(1)));
            c.closeAtEnd(broken);
            c.check("data.is-kept", 0, is(1));
        });
        assertThat(result.verdict(), is(Verdict.FAIL));
        assertThat(result.checks().stream().map(Result.CheckResult::id).toList(), contains("999/node.recovers"));
        assertThat(result.reason(), containsString(failure.getMessage()));
    }

    @Test
    void anInternalErrorNamesTheKitsFrameAndKeepsItsStackTrace() throws IOException {
        Result result = TestCase.run(folder, c -> {
            var cause = assertThrows(NumberFormatException.class, () -> Sockets.address("host:port"));
            c.kitFailed(new KitFailure("disk", cause));
        });
        assertThat(result.reason(), matchesPattern(".*NumberFormatException.* at Sockets.java:\\d+"));
        assertThat(
                Files.readString(folder.resolve("999_test/case.log")),
                stringContainsInOrder("Caused by: java.lang.NumberFormatException", "at kit.os.Sockets.address("));
    }

    @Test
    void aHuntReportsNoFinding() throws IOException {
        var hunt = new FakeHunt(folder);
        assertError(hunt.run("--faults kill --shrink-minutes 0", FakeHunt.checking((c, _, _) -> {
            c.closeAtEnd(broken);
            c.check("data.is-kept", 0, is(1));
        })));
        assertThat(hunt.titles(), is(empty()));
    }

    private void assertError(Result result) {
        assertThat(result.reason(), result.verdict(), is(Verdict.ERROR));
        assertThat(result.reason(), is(failure.getMessage()));
    }
}
