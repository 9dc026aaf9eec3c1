package lint;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every linted file is formatted. */
@Tag("long")
class FormatTest {
    @Test
    void lintedFilesAreFormatted() throws IOException {
        assertThat(
                "./jbang run_tests.java --format fixes these",
                SourceFormat.run(SourceFiles.toCheck(), false),
                is(empty()));
    }

    @Test
    void theBodyIsFormattedAndTheJbangHeaderIsKept(@TempDir Path folder) throws IOException {
        String header = "///usr/bin/env jbang\n//DESCRIPTION " + "long ".repeat(40) + "line\n//DEPS a:b:1\n\n";
        Path file = Files.writeString(folder.resolve("Planted.java"), header + "class Planted { int x; }");
        assertThat(SourceFormat.run(List.of(file), false), contains(file.toString()));
        assertThat(SourceFormat.run(List.of(file), true), contains(file.toString()));
        assertThat(Files.readString(file), is(header + "class Planted {\n    int x;\n}\n"));
    }
}
