package systems.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import history.linear.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.apache.commons.lang3.StringUtils;
import workload.Event;
import workload.Op;
import workload.OpHistory;

/** Operations that a test writes down, one after the other. */
final class ScriptedHistory {
    private final List<Event<? extends Op<?, ?>, ?>> events = new ArrayList<>();

    <R> void ok(Op<?, R> op, R result) {
        add(op, Outcome.OK, result);
    }

    void ok(Op<?, Void> op) {
        ok(op, null);
    }

    void unknown(Op<?, ?> op) {
        add(op, Outcome.UNKNOWN, null);
    }

    private void add(Op<?, ?> op, Outcome outcome, Object result) {
        int index = events.size();
        events.add(new Event<>(index, "client", 1, op, outcome, result, "", 2L * index, 2L * index + 1));
    }

    /** Returns the ids of the checks that fail. */
    List<String> failures(Path folder, BiConsumer<Case, OpHistory> checker) {
        Result result = TestCase.run(folder, c -> checker.accept(c, new OpHistory(events, true)));
        List<String> failed = result.checksWith(Verdict.FAIL).stream()
                .map(check -> StringUtils.substringAfter(check.id(), "/"))
                .toList();
        assertThat(result.reason(), result.verdict(), is(failed.isEmpty() ? Verdict.PASS : Verdict.FAIL));
        return failed;
    }
}
