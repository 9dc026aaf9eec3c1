package systems.s3;

import static history.linear.Linearizable.linearizable;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import history.linear.Action;
import history.linear.Answer;
import history.linear.Budget;
import history.linear.History;
import history.linear.Judgement;
import history.linear.Linearizability;
import history.linear.Operation;
import history.linear.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What Amazon promises of reads, and no more. */
class ReadsBesideWritesTest {
    private final List<Operation> all = new ArrayList<>();

    private void done(Action action, Answer answer, long from, long to) {
        all.add(new Operation(all.size(), "c" + all.size(), "s3", "k", 0, action, Outcome.OK, answer, from, to));
    }

    private void get(String value, long from, long to) {
        done(new Action.Get(), Answer.read(value), from, to);
    }

    private Judgement judged() {
        return Linearizability.judge(ReadsBesideWrites.allowed(new History(all)), Budget.standard());
    }

    private void oldAndNew() {
        done(new Action.Set("old"), Answer.done(), 0, 10);
        done(new Action.Set("new"), Answer.done(), 20, 100);
        get("new", 30, 40);
    }

    @Test
    void besideAWriteTheOldDataMayComeAfterTheNew() {
        oldAndNew();
        get("old", 50, 60);
        assertThat(judged(), linearizable());
        assertThat(
                "one order of all is more",
                Linearizability.judge(new History(all), Budget.standard()),
                not(linearizable()));
    }

    @Test
    void afterItTheNewDataIsThere() {
        oldAndNew();
        get("old", 110, 120);
        assertThat(judged(), not(linearizable()));
    }

    @Test
    void whatWasAnsweredBeforeCountsBesideAnotherWrite() {
        oldAndNew();
        done(new Action.Set("newer"), Answer.done(), 95, 300);
        get("old", 150, 160);
        assertThat(judged(), not(linearizable()));
    }

    @Test
    void whatNobodyWroteIsNeverRight() {
        oldAndNew();
        get("torn", 50, 60);
        assertThat(judged(), not(linearizable()));
    }
}
