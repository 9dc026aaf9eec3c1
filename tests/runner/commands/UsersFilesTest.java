package runner.commands;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import cluster.Interruptible;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import kit.ChildProcess;
import kit.ChildProcess.Said;
import kit.Patience;
import kit.os.ProcessTable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import runner.WarmUserFolder;

/** No command changes a file of the user. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class UsersFilesTest {
    private static final String HUNT = "hunt --driver bank.yaml --faults kill --shrink-minutes 0 --minutes ";
    private static final String FINDING = " runs/latest/851_custom_hunt ";

    @AutoClose
    private final WarmUserFolder user = WarmUserFolder.take();

    @TempDir
    private Path outside;

    private final Set<CommandName> untried = EnumSet.allOf(CommandName.class);
    private UsersProject project;

    @BeforeEach
    void createProject() throws IOException {
        project = new UsersProject(user, Files.createDirectory(outside.resolve("volume")));
    }

    private void run(String line, String expected) throws IOException {
        check(line, user.execute(line), expected);
    }

    /** The expected text shows that the command did its work, or was refused for the right reason. */
    private void check(String line, Said said, String expected) throws IOException {
        project.assertUnchanged(line);
        assertThat(line, said.text(), containsString(expected));
        untried.remove(CommandName.of(line.split(" ", 2)[0]).orElseThrow());
    }

    @Test
    void eachSubcommand() throws IOException {
        run(HUNT + "0.05", "FAIL");
        run("why", "the total is not 30");
        run("bisect" + FINDING + "--good HEAD~1 --build true", "The oldest version shows the finding");
        run("replay" + FINDING + "--runs 1", "the total is not 30");
        run("run 851 --driver bank.yaml --faults kill --shrink-minutes 0 --minutes 0.05 --no-corpus", "FAIL");
        run("shrink" + FINDING + "--runs 1 --shrink-minutes 0.01", "the total is not 30");
        run("merge hunt-corpus --corpus fresh-corpus", "Corpora merged: 1");
        run("merge hunt-corpus --corpus .", "report.md was not written by this command");
        run("compare runs/latest runs/latest", "clause scores");
        run("crash --folder app --check true -- cp code.py copy.py", "crash states");
        run("simulate --runs 2 -- rm app/code.py", "PASS");
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            run("load http://127.0.0.1:" + server.getLocalPort() + "/ --out .", "report.html was not written");
        }
        run("check --model set report.md", "report.md");
        run("new service existing", "existing.java");
        run("new service fresh", "run it");
        run("driver Existing.java", "Existing.java");
        run("driver fresh.yaml --lang python", "fresh");
        run("edit", "this folder has a build of its own");
        run("list 013", "013");
        run("explain 013", "013");
        run("doctor", "Faults");
        run("completion", "complete");
        run("version", "casebook");
        run("help", "Commands");
        runAlone("shell --driver store.yaml", "jshell>");
        runAlone("uninstall --prefix local", "stay in");
        assertThat("subcommands that this test lacks", untried, is(Set.of()));
    }

    /** In a new process, with no input, and away from the real installation. */
    private void runAlone(String line, String expected) throws IOException {
        ProcessBuilder command =
                user.command(line).redirectInput(Path.of("/dev/null").toFile());
        if (line.startsWith("uninstall"))
            command.environment().putAll(Map.of("JBANG_REPO", "" + outside, "XDG_CACHE_HOME", "" + outside));
        check(line, ChildProcess.run(command), expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "KILL"})
    void aHuntThatIsEndedByASignal(String signal) throws Exception {
        ProcessBuilder command = user.command(HUNT + "5 --keep-going");
        Process hunt = command.command(Interruptible.command(command.command()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            await("a node runs", () -> hunt.descendants().anyMatch(UsersFilesTest::isNode));
            List<ProcessHandle> family = hunt.descendants().toList();
            ChildProcess.output(List.of("kill", "-" + signal, "" + hunt.pid()));
            await("all processes end", () -> !hunt.isAlive() && family.stream().allMatch(ProcessTable::isGone));
        } finally {
            hunt.destroyForcibly();
        }
        project.assertUnchanged("a hunt with SIG" + signal);
    }

    private static boolean isNode(ProcessHandle process) {
        String line = process.info().commandLine().orElse("");
        return line.contains("bank.py") && !line.contains("vandal.sh");
    }

    private static void await(String what, BooleanSupplier condition) {
        var patience = Patience.of(Duration.ofMinutes(2));
        while (!condition.getAsBoolean()) {
            assertThat("in time: " + what, patience.isOver(), is(false));
            patience.pause(Duration.ofMillis(100));
        }
    }
}
