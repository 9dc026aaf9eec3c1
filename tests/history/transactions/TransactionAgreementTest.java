package history.transactions;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import history.linear.Budget;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The judge and a search through all orders agree at every level, with every order, on small random histories, legal and illegal. */
@Tag("long")
class TransactionAgreementTest {
    private static final int HISTORIES = Integer.parseInt(System.getenv().getOrDefault("AGREEMENT_HISTORIES", "5000"));

    @Test
    void theJudgeAgreesWithAllOrders() {
        int[] illegal = new int[Level.values().length];
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<Transaction> history = new RandomTransactions(seed, 5).history();
            Level level = Level.values()[seed % illegal.length];
            Order order = Order.values()[seed / illegal.length % 3];
            boolean legal = BruteForce.legal(history, level, order);
            Judgement judgement = Isolation.judge(history, level, order, Budget.standard());
            if (!legal) illegal[level.ordinal()]++;
            if (judgement instanceof Judgement.Kept != legal || judgement instanceof Judgement.Broken == legal) {
                throw new AssertionError("seed " + seed + " at " + level + " " + order + " is "
                        + (legal ? "legal" : "illegal") + ", but the judge says " + judgement + "\n"
                        + String.join(
                                "\n",
                                history.stream().map(Transaction::toString).toList()));
            }
        }
        for (Level level : Level.values())
            assertThat("illegal histories at " + level, illegal[level.ordinal()], greaterThan(HISTORIES / 100));
    }
}
