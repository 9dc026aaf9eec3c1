package simulation;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import kit.simulated.Simulator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import simulation.kernel.Kernel;
import simulation.machine.OlderKernel;
import simulation.machine.SandboxSpec;

/** The simulator neither refuses nor disturbs what ordinary runtimes do. */
class OrdinaryProgramsTest {
    @ParameterizedTest
    @ValueSource(strings = {"probe", "watch"})
    void unknownFeaturesAndWatchedFilesAreAsOnLinux(String part) {
        Programs.assertSameAsLinux("fallbacks", part);
    }

    @Test
    void theFeaturesThatANodeLackedAreListed() {
        var kernel = new AtomicReference<Kernel>();
        String script = Simulator.NODE_VARIABLE + "=a " + Programs.compile("fallbacks") + " probe";
        Programs.simulate(Simulation.of(List.of("sh", "-c", script)).install(kernel::set));
        assertThat(kernel.get().absentFeatures(), contains("the socket option 126 of level 1", "the system call 999"));
    }

    @Test
    void theTimestampCounterHasJitter() {
        var simulation = Simulation.of(List.of(Programs.compile("fallbacks").toString(), "jitter"));
        String changes = Programs.assertRepeatable(simulation).successfulOutput();
        assertThat(Integer.parseInt(changes.strip()), greaterThan(90));
    }

    @Test
    void aFolderThatCasebookCreatesIsNotListed(@TempDir Path project) throws IOException {
        for (String name : List.of("corpus", "corpus2", "server.py")) Files.createFile(project.resolve(name));
        var spec = new SandboxSpec(List.of("ls", project.toString())).unlisted(project.resolve("corpus"));
        assertThat(Programs.simulate(Simulation.of(spec)).successfulOutput(), is("corpus2\nserver.py\n"));
    }

    @ParameterizedTest
    @CsvSource({"5.15.0-91-generic, true", "6.1.0-18-amd64, true", "6.6.0-rc1, false", "6.12.9+deb13, false"})
    void theGapsOfAnOlderKernelAreNamed(String release, boolean hasGaps) {
        assertThat(OlderKernel.gaps(release).isPresent(), is(hasGaps));
    }
}
