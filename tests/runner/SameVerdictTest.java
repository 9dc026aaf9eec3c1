package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Awkward cases, started in each way. Stock JBang says what is right, and {@code ./jbang run} takes its route. */
@Tag("long")
class SameVerdictTest {
    private static final Path ROOT = Repository.find().root();
    /** Beside lib/, since stock JBang finds no sources behind a link to it. */
    private static final Path SOURCES = ROOT.resolve(".cache");

    private static final String MUTATION =
            "var seen = System.getProperty(\"left\", \"nothing\"); System.setProperty(\"left\", \"something\");";

    @TempDir
    private Path folder;

    /** The code sets {@code seen}. */
    private record Awkward(String header, String code, String expected) {}

    private static final List<Awkward> CASES = List.of(
            new Awkward(
                    "//RUNTIME_OPTIONS -ea -Dmode=strict",
                    "var seen = System.getProperty(\"mode\") + \"+\" + kit.Case.class.desiredAssertionStatus();",
                    "strict+true"),
            new Awkward("", MUTATION, "nothing"),
            new Awkward("", "var seen = System.getenv(\"store.mode\") + System.getProperty(\"left\", \"\");", "fast"),
            new Awkward("//SOURCES parts/*.java", "var seen = Rule.NAME;", "rule"),
            new Awkward(
                    "//FILES note.txt=parts/note.txt",
                    "var seen = new String(Trial.class.getResourceAsStream(\"/note.txt\").readAllBytes());",
                    "note"),
            new Awkward(
                    "//DEPS org.postgresql:postgresql:42.7.3",
                    "var seen = org.postgresql.Driver.class.getPackage().getImplementationVersion();",
                    org.postgresql.Driver.class.getPackage().getImplementationVersion()));

    private List<String> writeCases() throws IOException {

        Path parts = Files.createDirectories(SOURCES.resolve("parts"));
        Files.writeString(parts.resolve("Rule.java"), "class Rule { static final String NAME = \"rule\"; }");
        Files.writeString(parts.resolve("note.txt"), "note");
        List<String> files = new ArrayList<>();
        for (Awkward one : CASES) {
            List<String> lines = List.of(
                    "//DESCRIPTION d",
                    "//JAVA 25+",
                    "//MAIN Trial",
                    "//DEPS ../lib/Casebook.java",
                    one.header,
                    "//SYSTEM service",
                    "class Trial { static void main(String[] args) { kit.Case.run(args, c -> {",
                    one.code,
                    "boolean asserts = false; assert asserts = true;",
                    "c.check(\"assert.is-enabled\", asserts, org.hamcrest.Matchers.is(true));",
                    "c.check(\"seen.is-right\", seen, org.hamcrest.Matchers.is(\"" + one.expected + "\")); }); } }");
            files.add(Files.write(SOURCES.resolve("89" + files.size() + "_trial.java"), lines)
                    .toString());
        }
        return files;
    }

    private void assertPasses(String daemon, Stream<String> words) throws IOException {
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of(ROOT + "/jbang"), words).toList());
        builder.environment().remove("CI");
        builder.environment()
                .putAll(Map.of(
                        "CASEBOOK_HOME",
                        "" + ROOT,
                        "CASEBOOK_FOLDER",
                        "" + folder,
                        "CASEBOOK_WARM",
                        daemon,
                        "store.mode",
                        "fast"));
        var said = ChildProcess.run(builder.directory(folder.toFile()).redirectErrorStream(true));
        assertThat(builder.command() + "\n" + said.text(), said.exitCode(), is(0));
        if (builder.command().getLast().endsWith("895_trial.java"))
            assertThat(said.text(), containsString("org.postgresql:postgresql:42.7.3 has no effect"));
    }

    /** This confirms the expected values. In the gate, WrapperKitTest checks the handover to JBang. */
    @Test
    @Tag("nightly")
    void stockJbangGivesTheExpectedValues() throws IOException {
        for (String file : writeCases()) assertPasses("no", Stream.of("run", file));
    }

    @Test
    void eachOfOurWaysGivesTheExpectedValues() throws IOException {
        List<String> files = writeCases();
        try {
            for (String file : files) assertPasses("yes", Stream.of(file));
            assertPasses(
                    "yes",
                    Stream.concat(
                            Stream.of(ROOT + "/run_all.java", "--jobs=1", "--min=" + files.size()), files.stream()));
        } finally {
            assertPasses("no", Stream.of(files.getFirst()));
        }
    }
}
