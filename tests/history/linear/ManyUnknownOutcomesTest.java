package history.linear;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import suite.Measures;
import suite.Speed;

/** Of one key that twelve clients use at once, with a fifth of all outcomes unknown, nearly every history is decided within a second, and none wrongly. */
@Measures("it measures how long it takes")
@Tag("long")
class ManyUnknownOutcomesTest {
    private static final int HISTORIES = 60;
    private static final int OPERATIONS = 200;
    private static final int CLIENTS = 12;
    private static final double UNKNOWN = 0.2;
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final int SMALL = 20_000;

    /** Legal where the seed is even. */
    static List<Operation> history(int seed) {
        var random = new Random(seed);
        RandomHistories.Kind[] kinds = RandomHistories.Kind.values();
        var clients = new RandomHistories(
                kinds[random.nextInt(kinds.length)],
                CLIENTS,
                OPERATIONS,
                new int[] {0, 2, 6, 20}[random.nextInt(4)],
                UNKNOWN,
                false);
        return seed % 2 == 0
                ? clients.of(seed)
                : Contradictions.values()[random.nextInt(Contradictions.values().length)].plantedInto(
                        clients.of(seed), random);
    }

    @Tag(Speed.BENCHMARK)
    @Test
    void nearlyAllAreDecidedWithinASecond() throws IOException {
        Speed.withBothCompilers(Timed.class);
    }

    static final class Timed {
        static void main(String[] args) {
            int slow = 0;
            for (int seed = 0; seed < HISTORIES; seed++) {
                var meter = new Meter(Budget.standard());
                boolean legal =
                        Decision.of(new KeyHistory(history(seed)), meter).linearizable();
                assertThat("seed " + seed, legal, is(seed % 2 == 0));
                if (meter.spentNanos() > SECOND_NANOS) slow++;
            }
            Speed.bound("decided later", slow, lessThanOrEqualTo(1));
        }
    }

    /** Most outcomes unknown, many of them equal: where an operation may seem to take effect twice. */
    @Test
    void smallOnesAreAsABruteForceSearchSays() {
        int illegal = 0;
        for (int seed = 0; seed < SMALL; seed++) {
            var random = new Random(seed);
            RandomHistories.Kind[] kinds = RandomHistories.Kind.values();
            var kind = new RandomHistories(
                    kinds[random.nextInt(kinds.length)], 3 + random.nextInt(3), 8, 1 + random.nextInt(3), 0.5, true);
            List<Operation> operations = kind.of(seed);
            boolean expected = BruteForce.linearizable(operations);
            var h = new KeyHistory(operations);
            if (new Sweep(h, new Meter(Budget.standard()), 1 + seed % 2).impossibleEnd() < 0 != expected)
                throw new AssertionError("the sweep is wrong on " + kind + ", seed " + seed + ": " + operations);
            if (Decision.of(h, new Meter(Budget.standard())).linearizable() != expected)
                throw new AssertionError("the decision is wrong on " + kind + ", seed " + seed + ": " + operations);
            if (!expected) illegal++;
        }
        assertThat("illegal histories", illegal, greaterThan(SMALL / 20));
    }
}
