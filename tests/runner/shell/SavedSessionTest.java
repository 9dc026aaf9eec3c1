package runner.shell;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.PseudoTerminal;
import runner.SyntheticRepository;

/** Faults are tried in a shell in a terminal, saved, and run as a case. */
@Tag("long")
class SavedSessionTest {
    @TempDir
    private Path folder;

    private static ProcessBuilder runAll(String... arguments) {
        return new ProcessBuilder(SyntheticRepository.line(List.of(), "runner.RunAllProcess", arguments))
                .directory(Repository.find().root().toFile());
    }

    @Test
    void theLinesThatWorkedBecomeACase() throws Exception {
        Path file = folder.resolve("cut_off.java");
        Path taken = Files.writeString(folder.resolve("taken.java"), "mine");
        try (var terminal = new PseudoTerminal(runAll("shell", "object-store"), folder.resolve("screen"))) {
            terminal.enter("int put(String path) { return node(1).blobs().put(path, c.bytes(9)).status(); }")
                    .enter("cluster.network().isolate(1)")
                    .enter("var status = put(\"a\")")
                    .enter("c.check(\"cut.is-refused\", status, greaterThan(499))")
                    .enter("node(99).kill()")
                    .enter("misspelt()")
                    .enter("cluster.network().heal()")
                    .enter("var status = put(\"b\") // again")
                    .enter("status + 1")
                    .enter("int tries = 1, sizes[] = {1, 2}")
                    .enter("tries++")
                    .enter("c.step(\"s\", () -> c.check(\"it.counts\", tries + sizes[1], is(4)))")
                    .enter("c.check(\"healed.is-stored\", status, is(201))")
                    .enter("save " + taken)
                    .await("exists already")
                    .enter("save " + file + "x\u007f")
                    .await("Saved as a comment, since it threw: node(99).kill()")
                    .await("Run it: ")
                    .await("jshell> ")
                    .type("\u0004");
            assertThat(terminal.screen(), terminal.exitCode(), is(0));
            assertThat(terminal.screen(), containsString("PASS"));
        }
        assertThat(Files.readString(taken), is("mine"));
        assertThat(
                Files.readString(file),
                allOf(containsString("// This threw in the shell: node(99)"), not(containsString("misspelt"))));
        ChildProcess.Said run = ChildProcess.run(runAll(file.toString()));
        assertThat(run.text(), run.exitCode(), is(0));
        Files.writeString(file, Files.readString(file).replace("cluster.network().isolate(1);", ""));
        assertThat(ChildProcess.run(runAll(file.toString())).text(), containsString("FAIL cut_off/cut.is-refused"));
    }

    @Test
    void aSavedCaseFailsTheChecksThatTheShellFailed() throws Exception {
        Path file = folder.resolve("versions.java");
        Path lines = Files.writeString(folder.resolve("lines"), """
            int limit() { return 1; }
            int twice() { return 2 * limit(); }
            record Pair(int first) {}
            Pair pair = new Pair(twice());
            c.check("old.is-4", pair.first(), is(4));
            int limit() { return 2; }
            record Pair(int first, int second) {}
            Pair pair = new Pair(twice(), limit());
            c.check("new.is-4", pair.first(), is(4));
            c.require("required.is-3", limit(), is(3));
            save %s
            """.formatted(file));
        ChildProcess.Said shell =
                ChildProcess.run(runAll("shell", "object-store", "--nodes", "1").redirectInput(lines.toFile()));
        assertThat(shell.text(), containsString("Run it: "));
        assertThat(
                ChildProcess.run(runAll(file.toString())).text(),
                allOf(
                        containsString("versions/old.is-4"),
                        not(containsString("versions/new.is-4")),
                        containsString("stopped at versions/required.is-3")));
    }

    @Test
    void aSavedCaseKeepsChecksOfNumberedValuesAndFalseAsserts() throws Exception {
        Path file = folder.resolve("numbered.java");
        Path unsaved = folder.resolve("unsaved.java");
        Path lines = Files.writeString(folder.resolve("lines"), """
            int first = 1, second = 2
            "three"
            misspelt()
            Integer.parseInt("four")
            "five"
            c.check("third.is-three", $3, is("three"))
            c.check("fifth.is-three", $5, is("three"))
            assert first == second : "they differ"
            save %s
            /drop first
            first + 1
            save %s
            """.formatted(file, unsaved));
        String shell = ChildProcess.run(
                        runAll("shell", "key-value", "--nodes", "1").redirectInput(lines.toFile()))
                .text();
        assertThat(
                shell,
                stringContainsInOrder(
                        "FAIL 000/assertions.hold\n"
                                + "  expected the assertions of the test hold\n"
                                + "  got      they differ\n",
                        "Run it: ",
                        "so nothing was saved"));
        assertThat(Files.exists(unsaved), is(false));
        assertThat(Files.readString(file).replaceAll("(?m)^ +", ""), endsWith("""
            int first = 1;
            int second = 2;
            var $3 = "three";
            // This threw in the shell: Integer.parseInt("four")
            var $5 = "five";
            c.check("third.is-three", $3, is("three"));
            c.check("fifth.is-three", $5, is("three"));
            assert first == second : "they differ";
            }
            }
            """));
    }
}
