package lint;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kit.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No mistake that Error Prone knows is in a file that is newer than {@code older-files.txt}. */
@Tag("long")
class LintTest {
    private static final Path ROOT = Repository.find().root();

    @TempDir
    private Path scratch;

    @Test
    void newerFilesHaveNoKnownMistake() throws Exception {
        assertThat("this file is newer", SourceFiles.linted(), hasItem(Path.of("tests/lint/LintTest.java")));
        List<Path> files = withAllDrivers(SourceFiles.toCheck());
        List<String> findings = files.isEmpty() ? List.of() : ErrorProne.findings(ROOT, files, jarsOf(files), scratch);
        assertThat("\n" + String.join("\n", findings) + "\n", findings, is(empty()));
    }

    @Test
    void aMistakeIsNamedWithFileLineAndRule() throws Exception {
        Path file = Files.writeString(scratch.resolve("Planted.java"), """
            class Planted {
                static boolean isTitle(String word) { return word.toLowerCase().equals("title"); }

                static void shorten(String word) { word.trim(); }
            }
            """);
        assertThat(
                ErrorProne.findings(ROOT, List.of(file), List.of(), scratch),
                containsInAnyOrder(
                        startsWith(file + ":2: warning: [StringCaseLocaleUsage]"),
                        startsWith(file + ":4: error: [ReturnValueIgnored]")));
    }

    @Test
    void everyExemptFileExists() throws IOException {
        assertThat(
                SourceFiles.exempt().stream()
                        .filter(file -> file.endsWith(".java") && !Files.exists(ROOT.resolve(file)))
                        .toList(),
                is(empty()));
    }

    /** Drivers share sources and libraries, and are not on the class path of the tests: they compile only together. */
    private static List<Path> withAllDrivers(List<Path> files) throws IOException {
        if (files.stream().noneMatch(file -> file.startsWith("drivers"))) return files;
        return SourceFiles.linted().stream()
                .filter(file -> files.contains(file) || file.startsWith("drivers"))
                .toList();
    }

    /** Libraries that scripts name for themselves. JBang knows where they are, and is asked once for all: each start of it computes for two seconds. */
    private List<String> jarsOf(List<Path> files) throws IOException, InterruptedException {
        Set<String> libraries = new TreeSet<>();
        for (Path file : files)
            if (!file.startsWith("lib"))
                Files.readAllLines(ROOT.resolve(file)).stream()
                        .filter(l -> l.startsWith("//DEPS ") && !l.endsWith("lib/Casebook.java"))
                        .forEach(libraries::add);
        if (libraries.isEmpty()) return List.of();
        Path all = Files.write(
                scratch.resolve("Libraries.java"),
                Stream.concat(libraries.stream(), Stream.of("class Libraries {}"))
                        .toList());
        Path answer = scratch.resolve("jars");
        Process jbang = new ProcessBuilder(Repository.find().jbang().toString(), "info", "classpath", all.toString())
                .directory(ROOT.toFile())
                .redirectOutput(answer.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat("libraries of " + libraries, jbang.waitFor(), is(0));
        return List.of(Files.readString(answer).strip());
    }
}
