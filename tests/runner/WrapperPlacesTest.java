package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where people keep a checkout, JBang's folder and their home, and what their environment has for Java. */
@Tag("long")
class WrapperPlacesTest {
    private static final String SCRIPT = WrapperCheckout.QUICK_COMPILER
            + "//JAVA 25+\n"
            + "class hello { static void main(String[] args) { System.out.println(\"hello \" + String.join(\"|\","
            + " args)); } }\n";
    private static final List<String> TOOLS = List.of(
            "bash",
            "basename",
            "cat",
            "cut",
            "dirname",
            "find",
            "grep",
            "head",
            "id",
            "mkdir",
            "mv",
            "perl",
            "readlink",
            "rm",
            "sed",
            "touch");

    @TempDir
    Path temporary;

    private WrapperCheckout checkout(String name) throws Exception {
        var checkout = WrapperCheckout.in(temporary.resolve(name));
        checkout.write(
                "hello.java",
                "// " + checkout.root() + "\n" + SCRIPT); // else JBang takes what it built for another test
        return checkout;
    }

    private static void startsThreeTimes(WrapperCheckout checkout, Map<String, String> environment) throws Exception {
        for (int start = 1; start <= 3; start++)
            assertThat("start " + start, checkout.said(environment, "hello.java", "a b", "é"), is("hello a b|é"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"My Job", "R&D/it's (jos\u00e9) $HOME"})
    void anyCharactersInThePaths(String name) throws Exception {
        var checkout = checkout(name);
        checkout.write(
                "lib/Word.java", WrapperCheckout.QUICK_COMPILER + "//JAVA 25+\n//MAIN Word\npublic class Word {}\n");
        checkout.write("hello.java", "//DEPS lib/Word.java\n// " + checkout.root() + "\n" + SCRIPT);
        startsThreeTimes(
                checkout, Map.of("JBANG_DIR", checkout.root().resolve(".jbang").toString()));
        assertThat("the command is kept", Files.exists(checkout.kept("hello_java")), is(true));
    }

    @Test
    void noHome() throws Exception {
        startsThreeTimes(checkout("checkout"), Map.of("HOME", ""));
    }

    @Test
    void aCheckoutThatCannotBeWrittenTo() throws Exception {
        var checkout = checkout("checkout");
        Files.writeString(checkout.root().resolve(".cache"), "no folder can be made here, by root neither");
        startsThreeTimes(checkout, Map.of());
    }

    @Test
    void optionsForTheUsersOwnPrograms() throws Exception {
        startsThreeTimes(checkout("checkout"), Map.of("JDK_JAVAC_OPTIONS", "-Werror -Xlint:all -no-such-option"));
        startsThreeTimes(
                checkout("other"),
                Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Xms64m -Duser.language=tr -Duser.country=TR"));
    }

    /** What macOS has: no flock, and a readlink that knows no -f. */
    @Test
    void fewAndOldTools() throws Exception {
        Path tools = Files.createDirectory(temporary.resolve("tools"));
        for (String tool : TOOLS) {
            Path file = Files.writeString(
                    tools.resolve(tool),
                    "#!/bin/sh\n" + (tool.equals("readlink") ? "[ \"$1\" != -f ] && " : "") + "exec " + program(tool)
                            + " \"$@\"\n");
            assertThat(file.toFile().setExecutable(true), is(true));
        }
        startsThreeTimes(checkout("checkout"), Map.of("PATH", tools.toString()));
    }

    /** A program that stands before others on the PATH. */
    private String before(String name, String script) throws Exception {
        Path folder = Files.createDirectories(temporary.resolve("first"));
        assertThat(
                Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n")
                        .toFile()
                        .setExecutable(true),
                is(true));
        return folder + File.pathSeparator + System.getenv("PATH");
    }

    /** JBang's own start fetches one, and so does JBang for a script that asks for it. */
    @Test
    void withoutAJdkTheJbangOnThePathIsAsked() throws Exception {
        var checkout = checkout("checkout");
        checkout.write(
                "jbang", Files.readString(checkout.root().resolve("jbang")).replace("jdk_major=25 ", "jdk_major=99 "));
        String path = before("jbang", "echo $JBANG_DEFAULT_JAVA_VERSION \"$@\"");
        assertThat(checkout.said(Map.of("PATH", path), "hello.java", "a"), is("99 hello.java a"));
    }

    @Test
    void whatABuildWaitsForIsTold() throws Exception {
        var checkout = checkout("checkout");
        String path = before("flock", "[ \"$1\" != -w ]"); // as if another build went on
        var builder = new ProcessBuilder("./jbang", "info", "docs", "hello.java")
                .directory(checkout.root().toFile())
                .redirectErrorStream(true);
        builder.environment().put("PATH", path);
        assertThat(
                new String(builder.start().getInputStream().readAllBytes()),
                startsWith("jbang: waits for the end of another build"));
    }

    private static Path program(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow();
    }
}
