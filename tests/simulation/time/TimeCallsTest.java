package simulation.time;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.time.Duration;
import java.util.Random;
import kit.simulated.Simulator;
import org.junit.jupiter.api.Test;
import simulation.Programs;
import trace.clock.ClockSetting;

class TimeCallsTest {
    private static Programs.Run run(String scenario) {
        String program = Programs.compile("virtual_time").toString();
        return Programs.simulate(1, "env", Simulator.NODE_VARIABLE + "=n1", program, scenario);
    }

    @Test
    void clocksSleepsAndTimersAnswerAsOnLinux() {
        Programs.assertSameAsLinux("clocks");
    }

    @Test
    void aLoopOnTheClockAndALongSleepTakeFewCalls() {
        Programs.Run run = run("loop");
        assertThat(run.successfulOutput(), is("""
            begins at 1798761600
            took 3601 s, of which CPU 1 s
            counter 4601
            CPU 0 0
            """));
        assertThat(run.outcome().calls(), lessThan(2_000L));
    }

    @Test
    void thePollsOfGoEndLateOnlyWhileNothingChanges() {
        String program = Programs.compile("go_polls").toString();
        assertThat(Programs.simulate(1, program).successfulOutput(), is("""
            alone: short
            idle: long
            backed off: long
            new call: short
            old call: long
            later call: until the call
            another thread: short
            10 polls: 43 ms
            2 polls: 0 ms
            """));
    }

    @Test
    void aNodesClockMovesOnlyItsAbsoluteDeadlines() {
        assertThat(
                run("skew").successfulOutput(),
                allOf(startsWith("""
                    other node: absolute 36000 36000 36000, relative 36000, cancellable 36000
                    ahead: absolute 32400 32400 32400, relative 36000, cancellable 100
                    behind: absolute 39600 39600 39600, relative 36000, cancellable 100
                    fast: absolute 18050 18050 18050, relative 36000, cancellable 100
                    slow: absolute 71900 71900 71900, relative 36000, cancellable 100
                    witness: none
                    witness: is mine 1, ahead 3600
                    """), containsString("expected NODE SINCE AHEAD GAIN")));
    }

    @Test
    void aSettingKnowsTheFirstMomentOfEachReading() {
        var random = new Random(1);
        long year = Duration.ofDays(365).toNanos();
        for (int i = 0; i < 1_000; i++) {
            var setting =
                    new ClockSetting(50 * year, random.nextLong(-year, year), random.nextLong(-900_000, 9_000_000));
            long reading = random.nextLong(49 * year, 51 * year);
            long moment = setting.reaches(reading);
            assertThat(setting.shows(moment), greaterThanOrEqualTo(reading));
            assertThat(setting.shows(moment - 1), lessThan(reading));
        }
    }
}
