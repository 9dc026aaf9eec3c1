package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import com.sun.security.auth.module.UnixSystem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import kit.Leftovers;
import kit.Patience;
import kit.os.ClassPath;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script of one file that needs the kit is started by the kit, which compiles it. Here the kit only says what it was given. */
@Tag("long")
class WrapperKitTest {
    private static final String SCRIPT = "//DESCRIPTION none\n"
            + "//JAVA 25+\n"
            + "//RUNTIME_OPTIONS -Dsaid=one -Xmx100m\n"
            + "//DEPS ../lib/Casebook.java\n"
            + "class A { static void main(String[] args) { System.out.println(\"by JBang\"); } }\n";

    @TempDir
    Path root;

    private WrapperCheckout checkout;

    @BeforeEach
    void kitAndScript() throws Exception {
        checkout = WrapperCheckout.apart(root.toRealPath());
        WrapperCheckout.copy("lib/compile/incremental", root);
        checkout.write(
                "lib/Casebook.java",
                WrapperCheckout.QUICK_COMPILER
                        + "//JAVA 25+\n//MAIN runner.ScriptStart\n//SOURCES runner/*.java\nclass Casebook {}\n");
        checkout.write(
                "lib/runner/ScriptStart.java",
                "package runner;\n"
                    + "public class ScriptStart { public static void main(String[] args) {"
                    + " System.out.println(System.getProperty(\"said\") + \" \" + String.join(\"|\", args)); } }\n");
        checkout.write("cases/a.java", SCRIPT);
    }

    private String start(String... more) throws Exception {
        String[] arguments = new String[more.length + 1];
        arguments[0] = "cases/a.java";
        System.arraycopy(more, 0, arguments, 1, more.length);
        return checkout.said(Map.of(), arguments);
    }

    private String byTheKit(String said, String rest) {
        return said + " " + checkout.root() + "|cases/a.java" + rest;
    }

    private Object builtKit() throws Exception {
        return Files.readAttributes(checkout.kept("kit"), BasicFileAttributes.class)
                .fileKey();
    }

    @Test
    void anEditOfAScriptNeedsNoJBang() throws Exception {
        assertThat(start("a b", "*"), is(byTheKit("one", "|a b|*")));
        Object built = builtKit();
        checkout.write("cases/a.java", SCRIPT + "// edited\n");
        assertThat(start("x"), is(byTheKit("one", "|x")));
        checkout.write("cases/a.java", SCRIPT.replace("said=one", "said=two"));
        assertThat("options of its JVM count at once", start(), is(byTheKit("two", "")));
        assertThat(builtKit(), is(built));
    }

    @Test
    void anEditOfTheKitCounts() throws Exception {
        start();
        Object built = builtKit();
        checkout.write(
                "lib/runner/ScriptStart.java",
                "package runner;\n"
                        + "public class ScriptStart { public static void main(String[] args) { System.out.println(\"new"
                        + " kit\"); } }\n");
        assertThat(start(), is("new kit"));
        assertThat(builtKit(), is(not(built)));
    }

    private Path builds() {
        return Path.of(checkout.places().get("JBANG_BOOT_DIR"), "builds-" + new UnixSystem().getUid());
    }

    private void prependToKit(String lines) throws IOException {
        checkout.write("lib/Casebook.java", lines + Files.readString(root.resolve("lib/Casebook.java")));
    }

    /** The path in the comment keeps the builds of earlier tests from matching. */
    private void kitPrints(String word) throws IOException {
        checkout.write(
                "lib/runner/Word.java",
                "package runner; public interface Word { String IT = \"%s\"; } // %s".formatted(word, root));
        checkout.write(
                "lib/runner/ScriptStart.java",
                "package runner; class ScriptStart { static void main() { IO.println(Word.IT); } }");
    }

    @Test
    void theKitIsBuiltByItsOwnCompiler() throws Exception {
        start();
        assertThat(Files.readString(checkout.kept("kit")), containsString("\n" + builds()));
        prependToKit("no Java\n");
        assertThat("a failed build starts nothing", start(), is(""));
        assertThat(checkout.start(Map.of(), "cases/a.java").waitFor(), is(1));
    }

    @Test
    void twoStartsAtOnceAfterAKilledBuildGetTheEditedKit() throws Exception {
        kitPrints("old");
        assertThat(start(), is("old"));
        kitPrints("new");
        List<Path> earlier = Leftovers.entries(builds());
        Process killed = checkout.start(Map.of(), "cases/a.java");
        Patience.lastWhile(
                folders -> folders.stream().noneMatch(it -> !earlier.contains(it) && Files.exists(it.resolve("lock"))),
                Duration.ofMinutes(2),
                () -> Leftovers.entries(builds()));
        killed.descendants().forEach(ProcessHandle::destroyForcibly);
        killed.destroyForcibly().waitFor();
        Process other = checkout.start(Map.of(), "cases/a.java");
        assertThat(start(), is("new"));
        assertThat(new String(other.getInputStream().readAllBytes()).strip(), is("new"));
        assertThat(other.waitFor(), is(0));
    }

    @Test
    void aScriptThatJBangBuildsGetsOurKitAndItsNewConstants() throws Exception {
        checkout.write("cases/B.java", "//DEPS ../lib/Casebook.java\nclass B {}\n");
        checkout.write("cases/a.java", WrapperCheckout.QUICK_COMPILER + """
            //SOURCES B.java
            class A {
                public static void main(String[] args) {
                    boolean ours = A.class.getResource("/META-INF/casebook-build-index") != null;
                    IO.println(runner.Word.IT + " " + ours);
                }
            }
            """);
        kitPrints("old");
        assertThat(start(), is("old true"));
        kitPrints("new");
        checkout.write("jbang-catalog.json", "{\"aliases\": {\"run\": {\n\"script-ref\": \"cases/a.java\"}}}");
        assertThat(checkout.said(Map.of(), "run", "--java", "25+", "run"), is("new true"));
    }

    /** JBang reuses the jar of a script with the same name and content, wherever that script was. */
    @Test
    void aScriptThatJBangBuildsLearnsItsCurrentPath() throws Exception {
        String script = WrapperCheckout.QUICK_COMPILER + """
            //JAVAC_OPTIONS -Xlint
            //DEPS ../lib/Casebook.java
            class A {
                public static void main(String[] args) {
                    IO.println(System.getProperty("casebook.script") + " " + String.join("|", args));
                }
            }
            """;
        checkout.write("cases/a.java", script);
        assertThat(start("x y"), is(checkout.root() + "/cases/a.java x y"));
        checkout.write("moved here/a.java", script);
        assertThat(
                checkout.said(Map.of(), "run", "moved here/a.java", "x y", "*"),
                is(checkout.root() + "/moved here/a.java x y|*"));
    }

    @Test
    void aLinkToAnOlderKitCounts() throws Exception {
        Path link = root.resolve("lib");
        checkout.write("other/Casebook.java", Files.readString(link.resolve("Casebook.java")));
        checkout.write(
                "other/runner/ScriptStart.java",
                "package runner; class ScriptStart { void main() { IO.println(2); } }");
        Files.createSymbolicLink(root.resolve("other/compile"), root.resolve("first/compile"));
        Files.createSymbolicLink(root.resolve("other/runner/wrapper"), root.resolve("first/runner/wrapper"));
        Files.createSymbolicLink(link, Files.move(link, root.resolve("first")));
        assertThat(start(), is(byTheKit("one", "")));
        Files.delete(link);
        Files.createSymbolicLink(link, root.resolve("other"));
        assertThat(start(), is("2"));
    }

    @Test
    void aLibraryThatIsNamedTwiceKeepsItsDependencies() throws Exception {
        prependToKit("//DEPS org.slf4j:slf4j-nop:1.7.36 org.slf4j:slf4j-nop:2.0.18\n");
        for (Path saved : Leftovers.entries(builds())) {
            if (saved.getFileName().toString().startsWith("libraries-")) Files.delete(saved);
        }
        checkout.said(Map.of("JBANG_CACHE_DIR", root.resolve("empty").toString()), "cases/a.java");
        assertThat(Files.readString(checkout.kept("kit")), containsString("slf4j-api"));
    }

    /** A jar that names the libraries of JBang takes the place of the one that holds them all. */
    @Test
    void anInstalledJBangResolvesTheLibrariesOfTheKit() throws Exception {
        prependToKit("//DEPS org.slf4j:slf4j-nop:2.0.18\n");
        checkout.said(Map.of(), "version");
        checkout.write("bin/jbang", "#!/bin/sh\necho by its launcher\n");
        assertThat(root.resolve("bin/jbang").toFile().setExecutable(true), is(true));
        var environment = Map.of(
                "PATH",
                root.resolve("bin") + File.pathSeparator + System.getenv("PATH"),
                "JBANG_BOOT_DIR",
                root.resolve("boot").toString());
        assertThat("it has no jar", checkout.said(environment, "cases/a.java"), is("by its launcher"));
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        String jars = Files.readString(Path.of(checkout.places().get("JBANG_BOOT_DIR"), "cp"))
                .strip();
        manifest.getMainAttributes()
                .putValue(
                        "Class-Path",
                        String.join(
                                " ",
                                ClassPath.paths(jars).stream()
                                        .map(jar -> jar.toUri().toString())
                                        .toList()));
        new JarOutputStream(Files.newOutputStream(root.resolve("bin/jbang.jar")), manifest).close();
        assertThat(checkout.said(environment, "cases/a.java"), is(byTheKit("one", "")));
        assertThat("a second JBang was fetched", Files.exists(root.resolve("boot/cp")), is(false));
    }

    @Test
    void whatOnlyJBangCanDoIsLeftToIt() throws Exception {
        checkout.write("cases/B.java", "class B {}\n");
        for (String line : new String[] {"//SOURCES B.java", "//JAVA 25", "//JAVAC_OPTIONS -Xlint", "//FILES a.java"}) {
            checkout.write(
                    "cases/a.java",
                    line + "\n" + (line.startsWith("//JAVA ") ? SCRIPT.replace("//JAVA 25+\n", "") : SCRIPT));
            assertThat(line, start(), is("by JBang"));
        }
    }
}
