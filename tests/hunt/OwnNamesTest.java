package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Result;
import kit.Verdict;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps and settings of simulated hunts leave common words to the actions and settings of users. */
class OwnNamesTest {
    @TempDir
    private Path folder;

    private Result replay(String action) {
        var calls = new AtomicInteger();
        Map<String, AdminAction> actions = Map.of(action, (_, _) -> calls.incrementAndGet());
        Case.Body body = FakeHunt.of(c -> MemoryCluster.start(c, 1), actions, (c, _, round) -> {
            c.check("action.has-run", calls.get() > 0, is(true));
            c.check("setting.is-own", round.choices().choose("pace", "slow", "fast"), is("fast"));
            c.check("round.is-steady", round.isLean(), is(false));
        });
        return new FakeHunt(folder).run("", Idle.replaying(body, "round pace=fast", action + " 1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hold", "when", "preempt", "skip-time"})
    void anOwnActionAndAnOwnPaceWork(String action) {
        assertThat(ActionNames.problem(action), is(Optional.empty()));
        Result result = replay(action);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
