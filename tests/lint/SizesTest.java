package lint;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kit.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines and methods stay short in every file that {@code wider-files.txt} does not list. */
class SizesTest {
    private static final Path ROOT = Repository.find().root();
    @TempDir private Path scratch;

    @Test void newerFilesHaveShortLinesAndMethods() throws IOException {
        Set<String> wider = Set.copyOf(Files.readAllLines(ROOT.resolve("tests/lint/wider-files.txt")));
        List<Path> others = LintTest.files().filter(f -> !wider.contains(f.toString().replace('\\', '/'))).toList();
        assertThat("this file has to", others, hasItem(Path.of("tests/lint/SizesTest.java")));
        List<String> findings = Sizes.findings(ROOT, others);
        assertThat("\n" + String.join("\n", findings) + "\n", findings, is(empty()));
    }

    @Test void longLinesAndMethodsAreNamed() throws IOException {
        String method = "    void count() {\n" + "        count++;\n".repeat(Sizes.LINES - 1) + "    }\n";
        String shorter = method.replaceFirst("        count\\+\\+;\n", "").replace("void count", "void less");
        String line = "    // " + "x".repeat(Sizes.CHARACTERS - 7) + "\n";
        Path file = scratch.resolve("Planted.java");
        Files.writeString(file,
            "class Planted {\n    int count;\n" + shorter + method + line + line.replace("//", "///") + "}\n");
        assertThat(Sizes.findings(scratch, List.of(Path.of("Planted.java"))),
            contains("Planted.java:85: 121 characters", "Planted.java:43: count has 41 lines"));
    }
}
