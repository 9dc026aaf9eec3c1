package runner.install;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import crash.record.Recorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import kit.Leftovers;
import kit.Repository;
import kit.Unchecked;
import kit.os.ClassPath;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import runner.UserFolder;

/** One run of Maven on a project that has only casebook-core and JUnit. */
@Tag("long")
class CoreArtifactTest {
    private static final Repository CHECKOUT = Repository.find();
    private static final String TESTS = """
        import java.sql.*;
        import java.time.Duration;
        import java.util.List;
        import jupiter.*;
        import kit.Case;
        import org.junit.jupiter.api.*;
        import systems.service.Service;

        class ShopTest {
            static Service shop(Case c) {
                return Service.of(c).command(n -> List.of("python3", "orders.py", "" + n.port()));
            }

            @CasebookTest void service(Case c) {
                var node = shop(c).start().node(1);
                node.post("/", "tea");
                node.kill();
                node.start();
                Assertions.assertEquals("tea", node.get("/").text());
            }

            @CasebookTest void crashStates(Case c) {
                crash.CrashTest.of(c, c.workspace().newDataFolder("shop"))
                        .check((folder, printed) -> printed.isEmpty() || folder.resolve("tea").toFile().exists())
                        .timeLimit(Duration.ofMinutes(10))
                        .run("mkdir", "-v", "tea");
            }

            @TestFactory Object files() {
                return Cases.run("orders_hunt.java", "401", "101", "--faults=kill", "--shrink-minutes=0", "--jobs=1");
            }

            @CasebookTest void caseThread(Case c) {
                systems.Helper.redis(c);
            }

            @CasebookTest void clientThread(Case c) {
                var shop = shop(c).start();
                shop.clients(1, (node, i) -> Class.forName("io.grpc.Status"));
                shop.pass(Duration.ofSeconds(20));
            }

            @CasebookTest void ownThread(Case c) throws Exception {
                Thread.startVirtualThread(() -> tls.Pem.write(c.workspace().file("ca.pem"), List.of())).join();
            }

            @CasebookTest void assertion(Case c) {
                Assertions.assertDoesNotThrow(() -> tls.ClientTls.trustingAnybody());
            }

            @CasebookTest void swallowed(Case c) {
                try {
                    DriverManager.getConnection("jdbc:sqlite::memory:");
                } catch (SQLException e) {
                    Assertions.fail("the server is down");
                }
            }
        }
        """;

    @TempDir
    private static Path folder;

    @AutoClose
    private static MavenProject project;

    private static Document report;
    private static String buildVersion;

    @BeforeAll
    static void runMaven() throws Exception {
        assumeTrue(OperatingSystem.onPath("mvn").isPresent(), "no mvn on the PATH");
        buildVersion = CHECKOUT.buildVersion();
        String junit = pinned("junit-jupiter-api").replace("-api", "-engine");
        project = MavenProject.create(folder, List.of("casebook:casebook-core:" + CHECKOUT.version(), junit));
        new UserFolder(folder).copy("docs/examples", "orders.py", "orders_hunt.java");
        Path sources = Files.createDirectories(folder.resolve("src/test/java"));
        Files.writeString(sources.resolve("ShopTest.java"), TESTS);
        project.mvn(
                "org.apache.maven.plugins:maven-compiler-plugin:3.14.0:testCompile",
                "org.apache.maven.plugins:maven-surefire-plugin:3.5.3:test",
                "-DargLine=-XX:TieredStopAtLevel=1",
                "-Dmaven.test.failure.ignore");
        report = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(folder.resolve("target/surefire-reports/TEST-ShopTest.xml")
                        .toFile());
    }

    private static String pinned(String artifact) {
        return CHECKOUT.libraries().stream()
                .filter(library -> library.contains(":" + artifact + ":"))
                .findFirst()
                .orElseThrow();
    }

    private static String reported(String xpath) {
        return Unchecked.get(() -> XPathFactory.newDefaultInstance().newXPath().evaluate(xpath, report));
    }

    @Test
    void aServiceTestPasses() {
        String test = "//testcase[starts-with(@name, 'service')]";
        assertThat(reported(test), reported("count(" + test + "[not(error|failure|skipped)])"), is("1"));
    }

    @Test
    void aCrashTestFindsTheMissingSync() {
        assumeTrue(Recorder.unavailable().isEmpty(), "this machine cannot trace");
        assertThat(
                reported("//testcase[starts-with(@name, 'crashStates')]"),
                stringContainsInOrder("FAIL", "check.holds", "the check returned false"));
    }

    @Test
    void aHuntFindsTheBug() {
        assertThat(
                reported("//failure[starts-with(@message, 'FAIL orders_hunt')]"),
                stringContainsInOrder("orders.are-all-there", "is missing"));
    }

    @Test
    void theLibrariesAreSmallAndInTheVersionsOfACheckout() {
        List<Path> jars = ClassPath.paths(reported("//property[@name='surefire.test.class.path']/@value")).stream()
                .filter(Files::isRegularFile)
                .filter(jar -> !jar.getFileName().toString().matches("(casebook|junit|opentest4j|apiguardian)-.*"))
                .toList();
        long bytes = jars.stream().mapToLong(jar -> jar.toFile().length()).sum();
        assertThat(bytes, allOf(greaterThan(0L), lessThan(12_000_000L)));
        List<String> ofCheckout = KitLibraries.of(CHECKOUT).all().stream()
                .map(library -> library.replaceFirst(".*:(.*):(.*)", "$1-$2.jar"))
                .toList();
        assertThat(jars.stream().map(jar -> jar.getFileName().toString()).toList(), everyItem(is(in(ofCheckout))));
    }

    /** Case 401 does not compile, and case 101 meets its library in a worker. */
    @ParameterizedTest
    @CsvSource({
        "shop_test_case_thread, jedis",
        "shop_test_client_thread, grpc-stub",
        "shop_test_own_thread, bcpkix-jdk18on",
        "shop_test_assertion, grpc-util",
        "shop_test_swallowed, sqlite-jdbc",
        "401, s3",
        "101, kafka-clients"
    })
    void aMissingLibraryIsAnErrorThatNamesTheDependency(String name, String artifact) {
        assertThat(
                reported("//error[starts-with(@message, 'ERROR " + name + "')]/@message"),
                stringContainsInOrder(pinned(artifact), "<artifactId>" + artifact + "</artifactId>"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run.json", "report.html", "summary.md", "junit.xml", "finding.md"})
    void reportsNameTheBuildOfTheJar(String name) throws IOException {
        List<Path> files = Leftovers.tree(folder.resolve("runs"))
                .filter(file -> file.endsWith(name))
                .toList();
        assertThat(files, is(not(empty())));
        for (Path file : files) assertThat(Files.readString(file), containsString(buildVersion));
    }
}
