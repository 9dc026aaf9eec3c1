package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import kit.cleanup.Lifeline;
import org.junit.jupiter.api.Test;

/** What processes of the kit take from the machine they are on, and what not. */
class ChildProcessTest {
    private static final Map<String, String> OF_THE_USER = Map.of(
            "JAVA_TOOL_OPTIONS",
            "-XX:+UseG1GC",
            "JDK_JAVA_OPTIONS",
            "-Xms256m",
            "_JAVA_OPTIONS",
            "-Xmx8g",
            "no_proxy",
            "corp.example");
    private final Path root = Repository.find().root();

    private static ProcessBuilder builder(String... line) {
        var builder = new ProcessBuilder(line);
        builder.environment().putAll(OF_THE_USER);
        return ChildProcess.prepared(builder);
    }

    @Test
    void onlyAShortLivedJvmOfThisJdkIsTuned() {
        String quick = "-XX:TieredStopAtLevel=1";
        String tuning = "-XX:UserThreadWaitAttemptsAtExit=1";
        List<String> line = builder(ChildProcess.OWN_JAVA, quick, "-version").command();
        assertThat(line.contains(tuning), is(true));
        assertThat(ChildProcess.output(new ProcessBuilder(line), Map.of()), containsString("Runtime Environment"));
        assertThat(builder(ChildProcess.OWN_JAVA, "Server").command().contains(tuning), is(false));
        assertThat(builder("/jdk/bin/java", quick, "Server").command().contains(tuning), is(false));
    }

    @Test
    void aJvmOfOursTakesNoOptionsOfTheUsersJvms() {
        for (String[] line : new String[][] {
            {"/jdk/bin/java", "Reaper"},
            {"/usr/bin/setsid", "/jdk/bin/java", "Worker"},
            {"env", "--default-signal=INT", "/jdk/bin/java", "Server"},
            {"/checkout/jbang", "build", "x.java"}
        })
            assertThat(
                    String.join(" ", line),
                    builder(line).environment().keySet(),
                    not(hasItems(startsWith("JAVA_TOOL"), startsWith("JDK_JAVA"), startsWith("_JAVA"))));
        for (String[] line : new String[][] {
            {"/opt/my-server", "/jdk/bin/java"}, {"java", "-jar", "mine.jar"}, {"/data/decoy/java", "600"}
        })
            assertThat(
                    String.join(" ", line), builder(line).environment(), hasEntry("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC"));
        List<String> command = builder("/jdk/bin/java", "Reaper").command();
        assertThat(
                "what this JVM was told of networks and folders may stand between",
                command,
                both(hasItem("-Duser.country=US")).and(hasItem("Reaper")));
        assertThat(command.subList(0, 2), contains("/jdk/bin/java", "-Duser.language=en"));
    }

    /** A company's proxy and its authority are no matter of taste. */
    @Test
    void whatLeadsToTheWorldIsKept() {
        var given = new Properties();
        given.putAll(Map.of(
                "https.proxyHost",
                "proxy",
                "http.nonProxyHosts",
                "a|b",
                "javax.net.ssl.trustStore",
                "/etc/authorities",
                "java.io.tmpdir",
                "/var/tmp",
                "user.language",
                "tr"));
        assertThat(
                ChildProcess.network(given),
                contains(
                        "-Dhttp.nonProxyHosts=a|b",
                        "-Dhttps.proxyHost=proxy",
                        "-Djavax.net.ssl.trustStore=/etc/authorities"));
    }

    @Test
    void neighboursAreReachedWithoutAProxy() {
        assertThat(
                builder("/opt/my-server").environment().get("no_proxy"),
                is("corp.example,localhost,127.0.0.1,127.0.0.0/8,::1"));
        assertThat(List.of(builder("curl").environment().get("NO_PROXY").split(",")), hasItem("127.0.0.1"));
    }

    @Test
    void allOfTheKitStartsProcessesThisWay() throws Exception {
        assertThat(
                "use ChildProcess.of",
                with("lib", "new ProcessBuilder("),
                containsInAnyOrder(
                        root.resolve("lib/kit/ChildProcess.java"),
                        root.resolve("lib/compile/incremental/JbangResolver.java"))); // it runs before the kit exists
    }

    /** Turkish has another i, Arabic other digits: a JVM that people start by a script is told not to mind, and so is each case. */
    @Test
    void everyProgramSpeaksOneLanguage() throws Exception {
        for (String folder : List.of(".", "reference", "servers"))
            try (var scripts = Files.list(root.resolve(folder))) {
                for (Path script : scripts.filter(Repository::isSource).toList())
                    assertThat(
                            script.toString(),
                            TextFile.of(script),
                            matchesRegex("(?s).*\n//RUNTIME_OPTIONS [^\n]*-Duser.language=en -Duser.country=US\n.*"));
            }
        Locale before = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag("ar-EG"));
            Case.hostedBy(new TestCase.Silent());
            assertThrows(IllegalStateException.class, () -> Case.run(new String[0], c -> {})); // the host has no case
            assertThat("%d".formatted(13), is("13"));
        } finally {
            Case.hostedBy(null);
            Locale.setDefault(before);
        }
    }

    @Test
    void aReaperThatDoesNotStartIsToldAtOnce() throws Exception {
        var lifeline = new Lifeline(List.of("sh", "-c", "echo no room for a heap; exit 1"));
        lifeline.deleted(Path.of("nothing")); // any news starts the reaper
        for (int i = 0; i < 400 && !failed(lifeline); i++) Thread.sleep(5);
        assertThat(
                assertThrows(SetupError.class, () -> lifeline.folder(Path.of("/tmp/x")))
                        .getMessage(),
                containsString("no room for a heap"));
        lifeline.deleted(Path.of("/tmp/x")); // whoever cleans up goes on
    }

    private static boolean failed(Lifeline lifeline) {
        try {
            lifeline.requireReaper();
            return false;
        } catch (SetupError e) {
            return true;
        }
    }

    private List<Path> with(String folder, String text) throws IOException {
        List<Path> found = new ArrayList<>();
        try (var all = Files.walk(root.resolve(folder))) {
            for (Path file : all.filter(Repository::isSource).toList())
                if (TextFile.of(file).contains(text)) found.add(file);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return found;
    }
}
