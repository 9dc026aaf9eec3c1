package systems.database;

import history.linear.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import systems.database.RowChange.Kind;
import systems.database.RowChange.Row;
import systems.database.RowWorkload.ChangeRows;
import systems.database.RowWorkload.Plan;
import systems.database.RowWorkload.ReadRows;
import systems.database.RowWorkload.Step;
import workload.Event;
import workload.Op;
import workload.OpHistory;

/** A history in which each operation ends before the next one begins. */
final class FakeHistory {
    static final String WORKLOAD = "w";

    private final List<Event<? extends Op<?, ?>, ?>> events = new ArrayList<>();

    static RowChange insert(String table, long id, long transaction) {
        return new RowChange(Kind.INSERT, table, new Row(id, id, transaction));
    }

    static ChangeRows transaction(boolean twoPhase, boolean commits, RowChange... changes) {
        List<Step> steps =
                Stream.of(changes).map(change -> new Step(change, change.row())).toList();
        return new ChangeRows(new Plan(WORKLOAD, changes[0].row().version(), steps, twoPhase, commits), () -> {});
    }

    <O extends Op<?, R>, R> FakeHistory ok(O op, R result) {
        return add(op, Outcome.OK, result);
    }

    <O extends Op<?, R>, R> FakeHistory add(O op, Outcome outcome, R result) {
        int index = events.size();
        events.add(new Event<>(index, "client", 1, op, outcome, result, "", 2L * index, 2L * index + 1));
        return this;
    }

    FakeHistory commit(RowChange... changes) {
        return ok(transaction(false, true, changes), List.of());
    }

    FakeHistory finalRows(List<RowChange> changes) {
        return ok(
                new ReadRows(WORKLOAD, List.of()),
                changes.stream().map(RowChange::row).toList());
    }

    OpHistory build(boolean complete) {
        return new OpHistory(events, complete);
    }
}
