package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;

import hunt.Counterexamples;
import hunt.FakeHunt;
import hunt.Idle;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import kit.Case;
import kit.Result;
import kit.Symptom;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ReplayedChecksTest {
    @Test
    void aCheckThatFailsOnlyInTheReplaysHasNotHeld(@TempDir Path folder) {
        var isFirst = new AtomicBoolean(true);
        Case.Body body = FakeHunt.checking((c, _, _) -> {
            var lost = List.of(Symptom.of("lost write")
                    .in(Symptom.Family.INCONSISTENT_KEYS)
                    .shownBy("k1 is gone"));
            boolean first = isFirst.getAndSet(false);
            c.check("history.is-linearizable", first ? List.of() : lost, Counterexamples.none("no lost write"));
            c.check("replicas.agree", first ? lost : List.of(), Counterexamples.none("no lost write"));
        });
        Result result = new FakeHunt(folder).run("--shrink-minutes 0.05", Idle.replaying(body, "kill 1"));
        assertThat(
                result.checksWith(Verdict.FAIL).stream()
                        .map(Result.CheckResult::id)
                        .toList(),
                containsInAnyOrder("999/history.is-linearizable", "999/replicas.agree"));
    }
}
