package simulation.observe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.api.Test;
import simulation.Programs;

class ObserveTest {
    @Test
    void signalsOnlyALoneProcessAndDatesEachWriteToALog() {
        Programs.assumeSupported();
        var run = Programs.simulate(1, Programs.compile("observe").toString(), "/tmp/node.log");
        assertThat(run.successfulOutput(), is("""
            stop alone: true
            state: T
            kill beside another: false
            kill alone: true
            state: gone
            offset 0: 5 s ago
            offset 4: 3 s ago
            writes its log: 1
            """));
    }
}
