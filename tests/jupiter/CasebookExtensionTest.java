package jupiter;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import compile.Javac;
import compile.Jbang;
import compile.Source;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Repository;
import kit.os.ClassPath;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import runner.UserFolder;

/** Runs a user's test classes in a JVM and a folder of their own. */
@Tag("long")
class CasebookExtensionTest {
    private static final String VERDICTS = """
        import jupiter.*;
        import kit.*;
        import org.junit.jupiter.api.*;
        class Verdicts {
            int prepared;
            @BeforeEach void prepare() { prepared = 1; }
            @CasebookTest(options = "--seed=1") void passes(TestInfo info, Case c) { Assertions.assertEquals(prepared, c.seed()); }
            @CasebookTest void asserts(Case c) { Assertions.assertEquals(1, 2); }
            @CasebookTest void undecided(Case c) { c.untested("no fault hit"); }
            @CasebookTest void skips(Case c) { Assumptions.assumeTrue(false); }
            @Test void exits() { Case.run(new String[0], c -> {}); }
            @TestFactory Object ready() { return Cases.run("orders_survive.java"); }
            @TestFactory Object none() { return Cases.hunt("missing.yaml", java.time.Duration.ofSeconds(1)); }
        }
        """;

    private static final String SKIPPING = """
        class Skipping {
            @jupiter.CasebookTest void withoutEa(kit.Case c) { assert false; }
        }
        """;

    private static final String LIFECYCLE = """
        import java.net.*;
        import java.util.concurrent.*;
        import jupiter.*;
        import kit.*;
        import org.junit.jupiter.api.*;
        @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
        class Lifecycle {
            static final Semaphore NEXT_TEST = new Semaphore(0);
            static final CompletableFuture<String> LATE = new CompletableFuture<>();
            static Process fixture;
            Thread junit = Thread.currentThread();
            ServerSocket mock;
            @BeforeAll static void start() throws Exception { fixture = ChildProcess.of("sleep", "600").start(); }
            @AfterAll static void stop() { fixture.destroy(); }
            @AfterEach void stopMock() throws Exception { if (mock != null) mock.close(); }
            @Order(1) @CasebookTest void timesOut(Case c) {
                junit.interrupt(); // as @Timeout does
                NEXT_TEST.acquireUninterruptibly();
                String state = Thread.interrupted() ? "interrupted" : "not interrupted";
                try {
                    c.closeAtEnd(() -> {});
                    LATE.complete(state + ", opened");
                } catch (SetupError e) {
                    LATE.complete(state + ", refused");
                }
            }
            @Order(2) @CasebookTest void follows(Case c) {
                NEXT_TEST.release();
                Assertions.assertEquals("interrupted, refused", LATE.join());
            }
            @CasebookTest void mocks(Case c) throws Exception { mock = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()); }
            @CasebookTest void keepsFixture(Case c) { Assertions.assertTrue(fixture.isAlive()); }
            @CasebookTest void leaks(Case c) throws Exception { ChildProcess.of("sleep", "600").start(); }
        }
        """;
    private static final String OLD_JACKSON = "com.fasterxml.jackson.core:jackson-databind:2.18.3";
    private static final String WITH_OLD_JACKSON = """
        import jupiter.*;
        import kit.*;
        class Old {
            @CasebookTest void plain(Case c) {}
            @CasebookTest void linked(Case c) { kit.text.Json.MAPPER.createArrayNode().valueStream(); }
            @org.junit.jupiter.api.TestFactory Object ready() { return Cases.run("streams.java"); }
        }
        """;
    private static final String STREAMS = """
        //DESCRIPTION It needs Jackson 2.19.
        //MAIN Streams
        //DEPS casebook:casebook:1.2.0
        //SYSTEM service
        class Streams {
            static void main(String[] args) {
                var values = kit.text.Json.MAPPER.createArrayNode().valueStream();
                kit.Case.run(args, c -> c.check("array.is-empty", values.count(), org.hamcrest.Matchers.is(0L)));
            }
        }
        """;

    @TempDir
    private static Path folder;

    private static String sharedOutput;

    /** The classes that need no other libraries share one JVM. */
    @BeforeAll
    static void launchWithTheKitsLibraries() throws IOException {
        new UserFolder(folder).copy("docs/examples", "OrdersTest.java", "orders.py", "orders_survive.java");
        Files.writeString(folder.resolve("Verdicts.java"), VERDICTS);
        Files.writeString(folder.resolve("Lifecycle.java"), LIFECYCLE);
        Files.writeString(folder.resolve("Skipping.java"), SKIPPING);
        sharedOutput = launch(List.of(), "Verdicts", "OrdersTest", "Lifecycle", "Skipping");
    }

    /** Prints a line for each test of these classes. */
    static final class Launcher implements TestExecutionListener {
        static void main(String[] classes) {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(Stream.of(classes)
                                            .map(DiscoverySelectors::selectClass)
                                            .toList())
                                    .build(),
                            new Launcher());
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            System.out.println(test.getDisplayName().replaceFirst("\\(.*", "") + " " + result.getStatus() + " "
                    + result.getThrowable()
                            .map(Throwable::getMessage)
                            .orElse("")
                            .replace('\n', ' '));
        }
    }

    /** Compiles and runs test classes of the folder, with these libraries ahead of ours. */
    private static String launch(List<Path> libraries, String... names) throws IOException {
        List<Path> sources =
                Stream.of(names).map(name -> folder.resolve(name + ".java")).toList();
        Path classes =
                Javac.SHARED.compile(Source.all(sources), ClassPath.OWN, Files.createTempDirectory(folder, "classes"));
        String path = ClassPath.of(classes, libraries, ClassPath.OWN);
        List<String> command = ChildProcess.java(ArrayUtils.insert(0, names, "-cp", path, Launcher.class.getName()));
        return ChildProcess.run(new UserFolder(folder).command("").command(command))
                .text();
    }

    private static void assertLines(String output, String... patterns) {
        for (String line : patterns)
            assertThat(
                    line + "\n" + output,
                    Pattern.compile("(?m)^" + line).matcher(output).find(),
                    is(true));
    }

    @Test
    void aTestIsNotBlamedForFixturesOrForAnEarlierTimeout() {
        assertLines(
                sharedOutput,
                "timesOut FAILED ERROR.*interrupted",
                "follows SUCCESSFUL",
                "mocks SUCCESSFUL",
                "keepsFixture SUCCESSFUL",
                "leaks FAILED.*leftover.no-process");
    }

    @Test
    void aTestWhoseAssertWouldBeSkippedDoesNotPass() {
        assertLines(sharedOutput, "withoutEa FAILED Skipping has assert statements that this JVM would skip");
    }

    @Test
    void anOlderLibraryIsReplacedForTheRunnerAndNamedInAMethod() throws IOException {
        Path script = Files.writeString(folder.resolve("Jars.java"), "//DEPS " + OLD_JACKSON + "\nclass Jars {}");
        Files.writeString(folder.resolve("Old.java"), WITH_OLD_JACKSON);
        Files.writeString(folder.resolve("streams.java"), STREAMS);
        assertLines(
                launch(new Jbang(Repository.find()).jars(script, List.of(OLD_JACKSON)), "Old"),
                "streams SUCCESSFUL",
                "plain SUCCESSFUL",
                "linked FAILED.*your project has jackson-databind-2.18.3");
    }

    @Test
    void eachVerdictReachesJUnit() throws IOException {
        assertLines(
                sharedOutput,
                "passes SUCCESSFUL",
                "asserts FAILED FAIL.*expected: <1>",
                "undecided FAILED INCONCLUSIVE.*no fault hit",
                "skips ABORTED",
                "exits FAILED.*@jupiter.CasebookTest",
                "ordersSurviveACrash FAILED.*is missing.*report.html",
                "orders_survive FAILED.*is missing.*report.html",
                "the run FAILED.*missing.yaml: no such file");
        for (var report = Pattern.compile("file:\\S+report.html").matcher(sharedOutput); report.find(); )
            assertThat(
                    Files.readString(Path.of(URI.create(report.group()))),
                    anyOf(containsString("FAIL"), containsString("INCONCLUSIVE")));
    }
}
