package suite;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.util.List;
import kit.ChildProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a lane tells of planted tests, which run nowhere else. */
@Tag("long")
class LaneTest {
    private final Lane lane = new Lane(List.of());

    static class PlantedEndings {
        @Test
        void good() {}

        @Test
        void bad() {
            throw new AssertionError("oh dear");
        }

        @Test
        void leftOut() {
            abort("nothing to test here");
        }
    }

    static class PlantedExit {
        @Test
        void endsItsJvm() {
            System.exit(7);
        }
    }

    static class PlantedLeak {
        @Test
        void leavesAProcess() throws IOException {
            ChildProcess.of(List.of("sleep", "60")).start();
        }
    }

    @AfterEach
    void end() {
        lane.close();
    }

    @Test
    void eachEndingIsCountedAndSaysWhy() {
        ClassResult result = lane.run(PlantedEndings.class.getName());
        assertThat(List.of(result.passed(), result.failed(), result.skipped()), is(List.of(1, 1, 1)));
        assertThat(result.notes(), containsInAnyOrder(is("  ✗ bad()"), endsWith("leftOut(): nothing to test here")));
        assertThat(result.failures(), contains(containsString("oh dear")));
    }

    @Test
    void aLeakedProcessFailsItsOwnClassOnly() {
        assertThat(
                lane.run(PlantedLeak.class.getName()).failures(), contains(containsString("processes left running")));
        assertThat(lane.run(PlantedEndings.class.getName()).failures(), contains(containsString("oh dear")));
    }

    @Test
    void aTestThatEndsItsJvmFailsAndHarmsNoOther() {
        assertThat(
                lane.run(PlantedExit.class.getName()).failures(), contains(endsWith("its JVM ended with exit code 7")));
        assertThat(lane.run(PlantedEndings.class.getName()).passed(), is(1));
    }
}
