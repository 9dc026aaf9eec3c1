package links.netns;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Patience;
import kit.Repository;
import kit.Result;
import kit.Verdict;
import kit.os.Namespaces;
import kit.os.ProcessTable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import runner.SyntheticRepository;

@Tag("long")
class PrivateNetworkTest {
    private static final Path ROOT = Repository.find().root();
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @BeforeEach
    void copyTheServer() throws IOException {
        Namespaces.unavailable().ifPresent(reason -> assumeTrue(false, reason));
        Files.copy(ROOT.resolve("tests/links/netns/host.py"), folder.resolve("host.py"));
    }

    private String caseOf(String scenario) throws IOException {
        return Files.writeString(folder.resolve("899_trial.java"), """
            //DESCRIPTION A scenario.
            //MAIN Trial
            //DEPS ../lib/Casebook.java
            //SYSTEM service
            //TIMEOUT 400
            class Trial {
                static void main(String[] args) { kit.Case.run(args, links.netns.Scenarios::%s); }
            }
            """.formatted(scenario))
                .toString();
    }

    private ProcessBuilder jvm(String main, String... arguments) {
        var builder =
                new ProcessBuilder(SyntheticRepository.line(List.of(), main, arguments)).directory(folder.toFile());
        builder.environment().putAll(Map.of("CASEBOOK_HOME", "" + ROOT, "CASEBOOK_FOLDER", "" + folder));
        return builder;
    }

    private ProcessBuilder byRunner(String scenario) throws IOException {
        return jvm("runner.RunAllProcess", caseOf(scenario));
    }

    private ProcessBuilder alone(String scenario, String... flags) throws IOException {
        ProcessBuilder builder = jvm("runner.ScriptStart", "" + ROOT, caseOf(scenario));
        return builder.command(
                Stream.concat(builder.command().stream(), Stream.of(flags)).toList());
    }

    private void ends(ProcessBuilder command, Verdict verdict, String text) throws IOException {
        var ended = ChildProcess.run(command);
        assertThat(
                ended.text(),
                Result.read(folder.resolve("runs/latest/899_trial/result.json")).verdict(),
                is(verdict));
        assertThat(ended.text(), ended.exitCode(), is(verdict.exitCode()));
        assertThat(ended.text(), containsString(text));
    }

    @Test
    void everyFaultOnPacketsDoesWhatItSays() throws IOException {
        ends(byRunner("everyFault"), Verdict.PASS, "held packets");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void everyFaultWorksInASimulation() throws IOException {
        ends(alone("simulated", "--simulate", "--seed=1"), Verdict.PASS, "starting again on a private network");
    }

    @Test
    void aCaseMovesThereWhenProxiesAreBypassedUnlessItMayNot() throws IOException {
        ends(alone("bypass"), Verdict.PASS, "starting again on a private network");
        ends(alone("bypass", "--network", "proxies"), Verdict.INCONCLUSIVE, "--network proxies rules it out");
    }

    @Test
    void aServerThatBindsLoopbackIsToldTheRemedy() throws IOException {
        ends(alone("boundToLoopback"), Verdict.INCONCLUSIVE, "listens on loopback only");
    }

    @Test
    void aCutThatMeetsNoPacketIsNoPass() throws IOException {
        ends(alone("idleCut"), Verdict.INCONCLUSIVE, "none of the nodes' packets");
    }

    @Test
    void whereNamespacesAreForbiddenTheCaseIsSkippedAndTheDoctorSaysWhy() throws IOException {
        Path refusing =
                Files.writeString(folder.resolve("unshare"), "#!/bin/sh\necho Operation not permitted; exit 1\n");
        Files.setPosixFilePermissions(refusing, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder run = alone("idleCut");
        ProcessBuilder doctor = jvm("runner.RunAllProcess", "doctor");
        for (ProcessBuilder command : List.of(run, doctor))
            command.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        ends(run, Verdict.SKIP, "no private network: Operation not permitted");
        assertThat(ChildProcess.run(doctor).text(), containsString("no  private network  Operation not permitted"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKilledRunLeavesNoProcessAndSoNoNamespace(boolean runner) throws IOException {
        Process run = (runner ? byRunner("staysPartitioned") : alone("staysPartitioned")).start();
        Patience.lastWhile(there -> !there && run.isAlive(), LIMIT, () -> Files.exists(folder.resolve("pids")));
        run.destroyForcibly();
        List<Long> pids = Files.readAllLines(folder.resolve("pids")).stream()
                .map(Long::valueOf)
                .toList();
        assertThat("the JVM, three holders and three servers", pids.size(), greaterThanOrEqualTo(7));
        assertThat(
                Patience.lastWhile(
                        left -> !left.isEmpty(),
                        LIMIT,
                        () -> pids.stream()
                                .filter(pid -> !ProcessTable.state(pid).equals(ProcessTable.GONE))
                                .toList()),
                is(empty()));
    }

    @Test
    void theMachinesOwnNetworkIsNeverConfigured() {
        assertThrows(IllegalStateException.class, Router::get);
    }

    @Test
    @Tag("nightly")
    @Tag("network-benchmark")
    void speedIsMeasured() throws IOException {
        ends(alone("benchmark"), Verdict.PASS, "median");
        Result.read(folder.resolve("runs/latest/899_trial/result.json")).notes().forEach(System.out::println);
    }
}
