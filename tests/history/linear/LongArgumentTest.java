package history.linear;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A contradiction at the end of a long history is told in a few lines, also where each operation depends on the one before. */
class LongArgumentTest {
    private static final int OPERATIONS = 260;

    /** A lock that is a key: who finds it absent takes it, and deletes it again. */
    static List<Operation> lock() {
        var clients = new SharedObject<>(
                new KeyModel(List.of()),
                (random, client, _) -> random.nextInt(5) < 3 ? new Action.Cas(null, client) : new Action.Delete(),
                6,
                OPERATIONS,
                0);
        List<Operation> all = new ArrayList<>();
        for (Invocation<Action, Answer> o : clients.of(1))
            all.add(new Operation(
                    all.size(),
                    o.client(),
                    o.node(),
                    "lock",
                    0,
                    o.action(),
                    o.outcome(),
                    o.answer(),
                    o.callNanos(),
                    o.returnNanos()));
        long now = all.stream().mapToLong(Operation::returnNanos).max().orElseThrow();
        for (String client : List.of("c1", "c2")) {
            now += 10;
            all.add(new Operation(
                    all.size(),
                    client,
                    "node 1",
                    "lock",
                    0,
                    new Action.Cas(null, client),
                    Outcome.OK,
                    Answer.applied(true),
                    now,
                    now + 5));
        }
        return all;
    }

    @Test
    void aLockThatTwoClientsHold() {
        var violation = (Judgement.Violation) Linearizability.judge(new History(lock()), Budget.standard());
        assertThat(violation.toString(), violation.argument().size(), lessThan(10));
        assertThat(violation.toString(), violation.operations().getLast().action(), is(new Action.Cas(null, "c2")));
        assertThat(violation.toString(), violation.operations(), hasSize(lessThan(5)));
    }
}
