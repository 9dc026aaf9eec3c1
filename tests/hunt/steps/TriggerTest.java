package hunt.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import kit.UsageError;
import kit.simulated.NodeEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import search.ScheduleStep;

class TriggerTest {
    @Test
    void aSavedTriggerNamesItsEventOrIsOptional() {
        var taken = new TakenStep(ScheduleStep.parse("sim.when call all rare 1 300"));
        assertEquals("optional sim.when call all rare 1 300", taken.saved().toString());
        var pinned = new Trigger(NodeEvent.BEFORE_SYNC, "all", "wal.sync#0123abcd", 2, 300);
        taken.fire(pinned);
        assertEquals(pinned, Trigger.parse(taken.saved()));
        assertFalse(taken.hasHit(), "an event alone is no evidence of a fault");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"sim.when", "sim.when vote 1 any 1 9", "sim.when send 1 some 1 9", "sim.when send 1 any 0 9"})
    void aWrongFormIsRefused(String step) {
        assertThrows(UsageError.class, () -> Trigger.parse(ScheduleStep.parse(step)));
    }
}
