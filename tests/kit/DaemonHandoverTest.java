package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A case that JBang has built is started as a stock JBang would start it. It prints where it runs. */
@Tag("long")
class DaemonHandoverTest {
    private static final Path ROOT = Repository.find().root();
    private static final String WRAPPER = ROOT.resolve("jbang").toString();
    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";
    private static final String IN_DAEMON = "runs in the daemon";
    private static final String IN_OWN_JVM = "runs in its own JVM";
    private static final String SOURCE = """
        //DESCRIPTION d
        //JAVA 25+
        //RUNTIME_OPTIONS --enable-native-access=ALL-UNNAMED
        //MAIN Trial
        //DEPS ../lib/Casebook.java
        //SYSTEM service
        import kit.Case;

        class Trial {
            static void main(String[] args) { BEFORE Case.run(args, Trial::check); }

            static void check(Case c) {
                boolean inDaemon = kit.cleanup.CommandEnd.jvmStays();
                System.out.println(inDaemon ? "runs in the daemon" : "runs in its own JVM");
                c.check("seed.is-one", c.seed(), org.hamcrest.Matchers.is(1L));
            }
        }
        """;

    @TempDir
    private static Path folder;

    private static Built plain;

    private record Built(Path file, String classPath) {
        static Built of(String name, String beforeRun) throws IOException {
            // JBang would reuse the jar of another checkout's file with the same text
            String source = SOURCE.replace("BEFORE", beforeRun) + "// " + ROOT.hashCode();
            Path file = Files.writeString(ROOT.resolve(".cache/" + name), source);
            ChildProcess.output(List.of(WRAPPER, "build", file.toString()));
            String printed = ChildProcess.output(List.of(WRAPPER, "info", "classpath", file.toString()));
            return new Built(file, printed.lines().toList().getLast());
        }

        ChildProcess.Said run(List<String> jvmOptions, String... arguments) throws IOException {
            List<String> command = new ArrayList<>(List.of(ChildProcess.OWN_JAVA, NATIVE_ACCESS));
            command.addAll(jvmOptions);
            command.addAll(List.of("-classpath", classPath, "Trial"));
            command.addAll(List.of(arguments));
            var builder = new ProcessBuilder(command).directory(folder.toFile());
            builder.environment().keySet().removeAll(List.of("CI", "CASEBOOK_WARM", "JAVA_TOOL_OPTIONS"));
            builder.environment()
                    .putAll(Map.of(
                            "JBANG_RUNTIME_SHELL", "bash", "CASEBOOK_HOME", "" + ROOT, "CASEBOOK_FOLDER", "" + folder));
            return ChildProcess.run(builder);
        }

        void passes(String where, String... jvmOptions) throws IOException {
            ChildProcess.Said said = run(List.of(jvmOptions), "--seed", "1");
            assertThat(said.text(), containsString(where));
            assertThat(said.text(), said.exitCode(), is(0));
        }
    }

    @BeforeAll
    static void build() throws IOException {
        plain = Built.of("881_handover.java", "");
    }

    @AfterAll
    static void stopTheDaemon() {
        ChildProcess.output(
                ChildProcess.of(WRAPPER, ROOT + "/run_all.java", "--version"), Map.of("CASEBOOK_WARM", "no"));
    }

    @Test
    void aPlainCaseRunsInTheDaemonWithItsArgumentsAndExitCode() throws IOException {
        plain.passes(IN_DAEMON);
        assertThat(plain.run(List.of(), "--seed", "2").exitCode(), is(1));
    }

    @Test
    void anOptionOfTheUserKeepsItInItsJvm() throws IOException {
        plain.passes(IN_OWN_JVM, "-ea");
    }

    @Test
    void whatTheWrapperDeclinesRunsInAJvmLikeTheFirst() throws IOException {
        ChildProcess.Said said = plain.run(List.of(), "@" + Files.writeString(folder.resolve("arguments"), "--seed 1"));
        assertThat(said.text(), containsString(IN_OWN_JVM));
        assertThat(said.text(), said.exitCode(), is(0));
    }

    @Test
    void aFileThatWasEditedSinceTheBuildIsNotRun() throws IOException {
        String built = Files.readString(plain.file());
        try {
            Files.writeString(plain.file(), built.replace("is(1L)", "is(2L)"));
            plain.passes(IN_OWN_JVM);
        } finally {
            Files.writeString(plain.file(), built);
        }
    }

    @Test
    void aMainThatDoesMoreRunsOnce() throws IOException {
        var said =
                Built.of("882_handover.java", "System.out.println(\"once\");").run(List.of(), "--seed", "1");
        assertThat(said.text(), said.text().lines().filter("once"::equals).count(), is(1L));
    }
}
