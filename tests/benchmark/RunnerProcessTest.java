package benchmark;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import kit.ChildProcess;
import kit.Repository;
import kit.cleanup.Lifeline;
import kit.os.ClassPath;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.RunnerProcess;

/** The parts of the benchmark that start processes. */
@Tag("long")
class RunnerProcessTest {
    private static final Conditions MINUTE = new Conditions("", 60_000, 2, false);
    private static final int TERMINATED = 143;

    @TempDir
    Path folder;

    private final Repository repository = Repository.find();

    private static Trial trial(String program) {
        return new Trial(
                new Release(new Release.Product("store", "248", "absent-store", "", program, false), "1.0"), 2);
    }

    private static ProcessBuilder hangingRunner() {
        return ChildProcess.of("sh", "-c", "echo warning; echo '{\"pid\":'$$'}'; exec sleep 600");
    }

    @Test
    void aRunIsStoppedAtItsLimitOrByItsListener() {
        assertEquals(TERMINATED, RunnerProcess.run(hangingRunner(), Duration.ZERO, _ -> true));
        assertEquals(TERMINATED, RunnerProcess.run(hangingRunner(), Duration.ofHours(1), _ -> false));
    }

    static final class Interrupted {
        static void main(String[] args) {
            RunnerProcess.run(hangingRunner(), Duration.ofHours(1), event -> {
                System.out.println("runner " + event.path("pid"));
                return true;
            });
            System.out.println("runner returned");
        }
    }

    @Test
    void aSignalEndsTheRunnerAndGivesNoResult() throws IOException {
        Process parent = Lifeline.get()
                .start(ChildProcess.of(ChildProcess.java("-cp", ClassPath.OWN, Interrupted.class.getName())));
        try (var output = parent.inputReader(StandardCharsets.UTF_8)) {
            Iterator<String> lines =
                    output.lines().filter(line -> line.startsWith("runner ")).iterator();
            long pid = Long.parseLong(StringUtils.substringAfter(lines.next(), " "));
            ProcessHandle child = ProcessHandle.of(pid).orElseThrow();
            parent.toHandle().destroy();
            assertFalse(lines.hasNext());
            assertFalse(child.isAlive());
        } finally {
            parent.destroyForcibly();
        }
    }

    @Test
    void aHuntGoesOnAfterAFindingAndDoesNotShrink() {
        assertEquals(
                "248 --target absent-store@1.0 --minutes 1.00000 --no-corpus --keep-going --shrink-minutes 0 --seed 2",
                String.join(" ", DefaultHunter.arguments(trial(""), Optional.empty(), MINUTE)));
        var simulated = new Conditions("", 60_000, 2, true);
        assertEquals(
                "--simulate",
                DefaultHunter.arguments(trial(""), Optional.empty(), simulated).getLast());
    }

    @Test
    void aSimulatedHuntGetsTimeForItsWarmUpAndReplays() {
        assertEquals(4, DefaultHunter.timeLimit(MINUTE).toMinutes());
        assertEquals(
                7, DefaultHunter.timeLimit(new Conditions("", 60_000, 1, true)).toMinutes());
    }

    @Test
    void aMissingProgramDiffersFromARefusedTarget() {
        var hunter = new DefaultHunter(repository);
        assertEquals(
                "release missing: absent-1.0 is not on the PATH",
                hunter.hunt(trial("absent"), MINUTE, folder).describe());
        assertThat(
                hunter.hunt(trial(""), MINUTE, folder).describe(),
                stringContainsInOrder("set-up error", "absent-store"));
    }

    @Test
    void aListOfSubjectsPassesItsVariablesAndFlags() throws IOException {
        Path red = Files.writeString(folder.resolve("901_red.java"), """
            //DESCRIPTION Fails if a variable is set.
            //JAVA 25+
            //MAIN Red
            //DEPS ../lib/Casebook.java
            //SYSTEM service
            class Red {
                static void main(String[] args) {
                    kit.Case.run(args, c -> c.check("no.bug", System.getenv("BUG"), org.hamcrest.Matchers.nullValue()));
                }
            }
            """);
        Path subjects = Files.writeString(
                folder.resolve("subjects"),
                "# a comment\nseen first BUG=1 CASEBOOK_HOME=" + repository.root() + " CASEBOOK_FOLDER=" + folder
                        + "\nseen second --no-such-flag\n");
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        var command = new Benchmark(repository, new DefaultHunter(repository), out, out);
        assertEquals(0, command.execute(subjects.toString(), red.toString(), "--jobs", "1"));
        assertThat(
                bytes.toString(StandardCharsets.UTF_8),
                stringContainsInOrder(
                        "first: ", " s, ", "exit code 2", "second: not found", "seen: 1 of 2 found, median"));
    }
}
