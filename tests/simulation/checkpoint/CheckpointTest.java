package simulation.checkpoint;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static simulation.Programs.simulate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import simulation.Outcome;
import simulation.Programs;
import simulation.Programs.Run;
import simulation.Simulation;
import simulation.WarmUp;
import simulation.kernel.Ending;
import simulation.machine.SandboxSpec;

class CheckpointTest {
    private static final String DRAWN = "drawn: ";

    /** The program draws one number before this time, and one after it. */
    private static final Duration BETWEEN_DRAWS = Duration.ofSeconds(50);

    @TempDir
    private Path home;

    private Path program;
    private SandboxSpec spec;

    @BeforeEach
    void compile() {
        program = Programs.compile("checkpoint");
    }

    private Checkpoint warmUp(String obstacle) {
        spec = new SandboxSpec(List.of(program.toString(), obstacle)).variable("HOME", home.toString());
        WarmUp warmUp = Simulation.of(spec).runToCheckpoint();
        assertThat(warmUp.outcome().reason(), warmUp.outcome().ending(), is(Ending.STOPPED));
        return warmUp.checkpoint().orElseThrow();
    }

    private Checkpoint restorable() {
        Checkpoint checkpoint = warmUp("none");
        assertThat(checkpoint.obstacle(), is(Optional.empty()));
        return checkpoint;
    }

    private Simulation from(Checkpoint checkpoint, String reply) {
        return Simulation.of(spec).resume(checkpoint, reply).seed(1);
    }

    private static String state(Run run) {
        return StringUtils.substringBefore(run.successfulOutput(), DRAWN);
    }

    private static List<String> draws(Simulation simulation) {
        return simulate(simulation)
                .successfulOutput()
                .lines()
                .filter(it -> it.startsWith(DRAWN))
                .toList();
    }

    @Test
    void aRestoredProgramSeesTheStateOfAnUninterruptedOne() {
        try (Checkpoint checkpoint = restorable()) {
            String uninterrupted = state(simulate(Simulation.of(spec)));
            assertThat(uninterrupted, containsString("the helper answers"));
            assertThat(state(simulate(from(checkpoint, ""))), is(uninterrupted));
        }
    }

    @Test
    void aRunDependsOnNoOtherRun() {
        try (Checkpoint checkpoint = restorable();
                Checkpoint second = restorable()) {
            Run first = simulate(from(checkpoint, ""));
            assertThat(first.successfulOutput(), containsString(DRAWN));
            assertThat(
                    from(checkpoint, "").seed(2).run().hash(),
                    not(first.outcome().hash()));
            assertThat(from(checkpoint, "deadlock").run().ending(), is(Ending.DEADLOCK));
            assertThat(from(checkpoint, "refused").run().ending(), is(Ending.UNSUPPORTED));
            Simulation endless = from(checkpoint, "endless");
            assertThat(endless.onResume(_ -> endless.cancel()).run().ending(), is(Ending.CANCELLED));
            List<Run> later = Stream.of(checkpoint, checkpoint, second)
                    .parallel()
                    .map(it -> simulate(from(it, "")))
                    .toList();
            assertThat(later, everyItem(is(first)));
        }
    }

    @Test
    void reseedingChangesOnlyTheRestOfARun() {
        try (Checkpoint checkpoint = restorable()) {
            List<String> original = draws(from(checkpoint, ""));
            List<String> branch = draws(from(checkpoint, "")
                    .onResume(kernel -> kernel.clock().at(BETWEEN_DRAWS.toNanos(), () -> kernel.reseed(2))));
            assertThat(branch.getFirst(), is(original.getFirst()));
            assertThat(branch.getLast(), not(original.getLast()));
        }
    }

    @Test
    void stateThatCannotBeRestoredIsNamed() {
        for (String obstacle : List.of("alarm", "lock", "shared", "connection", "zombie"))
            try (Checkpoint checkpoint = warmUp(obstacle)) {
                assertThat(checkpoint.obstacle().orElse(""), containsString(obstacle));
            }
    }

    @Test
    void withAnObstacleEachRunRepeatsTheWarmUp() {
        try (Checkpoint checkpoint = warmUp("alarm")) {
            assertThat(
                    state(Programs.assertRepeatable(from(checkpoint, ""))), is(state(simulate(Simulation.of(spec)))));
            assertThat(draws(from(checkpoint, "").seed(2)), not(draws(from(checkpoint, ""))));
            Simulation differing =
                    from(checkpoint, "").install(kernel -> kernel.trace().note("other", 0));
            assertThat(differing.run().ending(), is(Ending.FAILED));
        }
    }

    @Test
    void aProgramThatHasChangedSinceTheWarmUpIsNotRestored(@TempDir Path folder) throws IOException {
        Path original = program;
        program = copy(original, folder);
        try (Checkpoint checkpoint = restorable()) {
            Files.move(program, folder.resolve("former"));
            copy(original, folder);
            Outcome outcome = from(checkpoint, "").run();
            assertThat(outcome.ending(), is(Ending.FAILED));
            assertThat(outcome.reason(), containsString(program + " has changed"));
        }
    }

    /** A file that this JVM has written may still be open in a child that it forks, and could not be executed. */
    private static Path copy(Path file, Path folder) {
        Programs.real(List.of("cp", file.toString(), folder.toString()));
        return folder.resolve(file.getFileName());
    }
}
