package history.transactions;

import static history.transactions.Isolated.isolated;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import history.linear.Budget;
import history.transactions.Access.Append;
import history.transactions.Access.Read;
import history.transactions.Access.ReadList;
import history.transactions.Access.Write;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Histories with one known anomaly each: it is found, called by its name, and refutes the weakest level that rules it out and none below. */
class PlantedTransactionsTest {
    private final List<Transaction> history = new ArrayList<>();

    private static ReadList read(String list, Long... values) {
        return new ReadList(list, List.of(values));
    }

    private PlantedTransactionsTest add(int client, long began, long ended, Ending ending, Access... accesses) {
        history.add(new Transaction(client, began, ended, ending, List.of(accesses)));
        return this;
    }

    /** All at the same time, each by a client of its own. */
    private PlantedTransactionsTest committed(Access... accesses) {
        return add(history.size(), 0, 100, Ending.COMMITTED, accesses);
    }

    private Judgement judged(Level level, Order order) {
        return Isolation.judge(history, level, order, Budget.standard());
    }

    private void refutes(Level weakest, Order order, String name) {
        Judgement judgement = judged(weakest, order);
        assertThat(judgement, instanceOf(Judgement.Broken.class));
        assertThat(judgement.toString(), judgement.anomalies().getFirst().name(), is(name));
        assertThat(judgement.toString(), judgement.anomalies().getFirst().refuted(), is(weakest));
        if (weakest != Level.READ_UNCOMMITTED)
            assertThat(judged(Level.values()[weakest.ordinal() - 1], order), isolated());
    }

    private void isRefutedFrom(Level weakest, String name) {
        refutes(weakest, Order.FREE, name);
    }

    private void isKept() {
        for (Order order : Order.values()) assertThat(judged(Level.STRICT_SERIALIZABLE, order), isolated());
    }

    @Test
    void valueNeverWritten() {
        committed(read("x", 1L));
        isRefutedFrom(Level.READ_UNCOMMITTED, "value never written");
    }

    @Test
    void writeWithTwoEffects() {
        committed(new Append("x", 1)).committed(read("x", 1L, 1L));
        isRefutedFrom(Level.READ_UNCOMMITTED, "write with two effects");
    }

    @Test
    void ownWriteNotSeen() {
        committed(new Append("x", 1), read("x"));
        isRefutedFrom(Level.READ_UNCOMMITTED, "own write not seen");
    }

    @Test
    void ownWriteOfARegisterNotSeen() {
        committed(new Write("x", 1), new Write("x", 2), new Read("x", 1L));
        isRefutedFrom(Level.READ_UNCOMMITTED, "own write not seen");
    }

    @Test
    void readOfTheFuture() {
        committed(read("x", 1L), new Append("x", 1));
        isRefutedFrom(Level.READ_UNCOMMITTED, "read of the future");
    }

    @Test
    void partOfATransactionMissing() {
        committed(new Append("x", 1), new Append("x", 2)).committed(read("x", 2L));
        isRefutedFrom(Level.READ_UNCOMMITTED, "part of a transaction missing");
    }

    @Test
    void incompatibleOrders() {
        committed(new Append("x", 1))
                .committed(new Append("x", 2))
                .committed(read("x", 1L, 2L))
                .committed(read("x", 2L));
        isRefutedFrom(Level.READ_UNCOMMITTED, "incompatible orders");
    }

    @Test
    void writesByTurns() {
        committed(new Append("x", 1), new Append("y", 2))
                .committed(new Append("x", 3), new Append("y", 4))
                .committed(read("x", 1L, 3L), read("y", 4L, 2L));
        isRefutedFrom(Level.READ_UNCOMMITTED, "writes by turns");
    }

    @Test
    void abortedRead() {
        add(0, 0, 100, Ending.ROLLED_BACK, new Append("x", 1)).committed(read("x", 1L));
        isRefutedFrom(Level.READ_COMMITTED, "aborted read");
    }

    @Test
    void abortedReadOfARegister() {
        add(0, 0, 100, Ending.ROLLED_BACK, new Write("x", 1)).committed(new Read("x", 1L));
        isRefutedFrom(Level.READ_COMMITTED, "aborted read");
    }

    @Test
    void intermediateRead() {
        committed(new Append("x", 1), new Append("x", 2)).committed(read("x", 1L));
        isRefutedFrom(Level.READ_COMMITTED, "intermediate read");
    }

    @Test
    void circularReads() {
        committed(new Append("x", 1), read("y", 2L)).committed(new Append("y", 2), read("x", 1L));
        isRefutedFrom(Level.READ_COMMITTED, "circular reads");
    }

    @Test
    void lostUpdate() {
        committed(read("x"), new Append("x", 1))
                .committed(read("x"), new Append("x", 2))
                .committed(read("x", 1L, 2L));
        isRefutedFrom(Level.REPEATABLE_READ, "lost update");
    }

    @Test
    void lostUpdateOfARegisterThatNobodyReadAfterwards() {
        committed(new Read("x", null), new Write("x", 1)).committed(new Read("x", null), new Write("x", 2));
        isRefutedFrom(Level.REPEATABLE_READ, "lost update");
    }

    @Test
    void readSkew() {
        committed(new Append("x", 1), new Append("y", 2)).committed(read("x"), read("y", 2L));
        isRefutedFrom(Level.REPEATABLE_READ, "read skew");
    }

    @Test
    void longFork() {
        committed(new Append("x", 1))
                .committed(new Append("y", 2))
                .committed(read("x", 1L), read("y"))
                .committed(read("x"), read("y", 2L));
        isRefutedFrom(Level.REPEATABLE_READ, "long fork");
    }

    @Test
    void writeSkewIsAllowedBySnapshots() {
        committed(read("x"), read("y"), new Append("x", 1)).committed(read("x"), read("y"), new Append("y", 2));
        isRefutedFrom(Level.SERIALIZABLE, "write skew");
        assertThat(judged(Level.REPEATABLE_READ, Order.FREE).refutes(Level.SERIALIZABLE), is(true));
    }

    @Test
    void threeThatSeeNoneOfTheOthers() {
        committed(read("x"), new Append("y", 1))
                .committed(read("y"), new Append("z", 2))
                .committed(read("z"), new Append("x", 3));
        isRefutedFrom(Level.SERIALIZABLE, "no serial order");
    }

    @Test
    void staleReadIsOneOnlyByTheClock() {
        add(0, 0, 10, Ending.COMMITTED, new Append("x", 1)).add(1, 20, 30, Ending.COMMITTED, read("x"));
        refutes(Level.STRICT_SERIALIZABLE, Order.FREE, "stale read");
        refutes(Level.READ_UNCOMMITTED, Order.REAL_TIME, "stale read");
    }

    @Test
    void aClientThatForgetsItsOwnCommit() {
        add(0, 0, 10, Ending.COMMITTED, new Write("x", 1)).add(0, 20, 30, Ending.COMMITTED, new Read("x", null));
        refutes(Level.STRICT_SERIALIZABLE, Order.FREE, "commit forgotten within a session");
        refutes(Level.READ_UNCOMMITTED, Order.SESSIONS, "commit forgotten within a session");
    }

    /** No read shows who of two wrote first, but either way round contradicts one. */
    @Test
    void registersWithoutAnyOrder() {
        committed(new Write("x", 1), new Write("y", 1))
                .committed(new Write("x", 2), new Write("y", 2))
                .committed(new Read("x", 1L), new Read("y", 2L))
                .committed(new Read("x", 2L), new Read("y", 1L));
        assertThat(judged(Level.SERIALIZABLE, Order.FREE), instanceOf(Judgement.Broken.class));
        assertThat(judged(Level.SERIALIZABLE, Order.FREE).toString(), containsString("Suppose that"));
        assertThat(judged(Level.READ_COMMITTED, Order.FREE), isolated());
    }

    @Test
    void unknownEndingsThatNobodySawAreAbsent() {
        committed(new Append("x", 1))
                .add(7, 0, 100, Ending.UNKNOWN, new Append("x", 2), read("x", 9L))
                .add(8, 200, 300, Ending.COMMITTED, read("x", 1L));
        isKept();
    }

    @Test
    void unknownEndingsThatSomebodySawAreCommitted() {
        add(7, 0, 100, Ending.UNKNOWN, new Append("x", 1), new Append("y", 2))
                .add(8, 200, 300, Ending.COMMITTED, read("x", 1L))
                .add(8, 400, 500, Ending.COMMITTED, read("y"));
        isRefutedFrom(Level.STRICT_SERIALIZABLE, "order against time");
    }

    @Test
    void unknownEndingsMayTakeEffectLate() {
        add(7, 0, 100, Ending.UNKNOWN, new Append("x", 1))
                .add(7, 200, 300, Ending.COMMITTED, read("x"))
                .add(7, 400, 500, Ending.COMMITTED, read("x", 1L));
        isKept();
    }

    @Test
    void severalWritesOfOneTransactionAreOne() {
        committed(new Append("x", 1), new Append("x", 2), read("x", 1L, 2L), new Append("x", 3))
                .add(
                        8,
                        200,
                        300,
                        Ending.COMMITTED,
                        read("x", 1L, 2L, 3L),
                        new Append("x", 4),
                        read("x", 1L, 2L, 3L, 4L));
        isKept();
    }
}
