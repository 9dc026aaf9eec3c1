package systems.declared;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kit.Result.FaultResult;
import org.junit.jupiter.api.Test;

class FaultTimesTest {
    private static Optional<String> causeAfterAKillAnd(String faultWithoutWitness) {
        List<FaultResult> faults = List.of(
                new FaultResult("kill", "a", 10, 20L, "it is gone", "it answers"),
                new FaultResult(faultWithoutWitness, "a", 30, 40L, null, "it answers"));
        return new FaultTimes(faults, Duration.ZERO).causeOfLoss(0);
    }

    @Test
    void aPowerLossExplainsALossAlsoIfTheServerNeverSynced() {
        assertThat(causeAfterAKillAnd("power loss"), is(Optional.of("power loss")));
    }

    @Test
    void aCrashPointThatWasNeverReachedExplainsNothing() {
        assertThat(causeAfterAKillAnd("crash point"), is(Optional.of("kill")));
    }
}
