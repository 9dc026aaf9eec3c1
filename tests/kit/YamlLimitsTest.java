package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import runner.SyntheticRepository;

/** Drivers, ledgers and Compose files have the same limits. */
class YamlLimitsTest {
    private static final String TOO_DEEP = ": values are nested deeper than the limit of 100 levels";
    private static final String EXPANDS = ": aliases expand the file beyond the limit of 3 MiB";
    private static final String THREE_MIB = ("#" + "x".repeat(1022) + "\n").repeat(3 << 10);

    @TempDir
    private Path folder;

    private static String nested(int levels, String value) {
        return "[".repeat(levels) + value + "]".repeat(levels);
    }

    private static String repeatedByAliases(int kib) {
        return "a: &a " + "x".repeat(1023) + "\nb: [" + "*a,".repeat(kib - 1) + "]";
    }

    static List<Arguments> beyondLimits() {
        return List.of(
                argumentSet("size", THREE_MIB + "\n", " is larger than the limit of 3 MiB"),
                argumentSet("depth", "a: " + nested(100, "x"), ", line 1" + TOO_DEEP),
                argumentSet(
                        "depth by aliases",
                        "a: &a " + nested(40, "x") + "\nb: &b " + nested(40, "*a") + "\nc: " + nested(20, "*b"),
                        ", line 3" + TOO_DEEP),
                argumentSet("aliases of a text", repeatedByAliases(3072), ", line 2" + EXPANDS),
                argumentSet(
                        "aliases of aliases",
                        "a: [&a []" + ", &b [*a, *a], &a [*b, *b]".repeat(20) + "]",
                        ", line 1" + EXPANDS),
                argumentSet(
                        "number",
                        "a: " + "1".repeat(1001),
                        ", line 1: a number is longer than the limit of 1000 characters"));
    }

    @ParameterizedTest
    @MethodSource("beyondLimits")
    void aFileBeyondALimitIsAUsageError(String yaml, String message) throws IOException {
        Path compose = Files.writeString(folder.resolve("compose.yaml"), "services: {}");
        Path file = Files.writeString(folder.resolve("compose.override.yaml"), yaml);
        List<Executable> readers = List.of(
                () -> DriverFiles.read(file),
                () -> Ledger.read(file, "store"),
                () -> On.parse("compose:" + file, false),
                () -> On.parse("compose:" + compose, false));
        for (Executable reader : readers)
            assertThat(assertThrows(UsageError.class, reader).getMessage(), is(file + message));
    }

    @Test
    void aFileAtALimitIsRead() throws IOException {
        List<String> texts = List.of(
                THREE_MIB.substring(0, THREE_MIB.length() - 10) + "\na: 1\nb: 2",
                "a: " + nested(99, "x") + "\nb: " + "1".repeat(1000),
                repeatedByAliases(3071));
        for (String yaml : texts)
            assertThat(
                    DriverFiles.read(Files.writeString(folder.resolve("own.yaml"), yaml))
                            .keys(),
                    contains("a", "b"));
    }

    @Test
    void tagsAndSyntaxAreLeftToCompose() throws IOException {
        Path file = Files.writeString(folder.resolve("own.yaml"), "a: !reset []\n---\nb: [");
        assertThat(On.parse("compose:" + file, false).where(), contains(file.toString()));
    }

    @Test
    void aLedgerBeyondALimitIsRefusedBeforeAnyCaseRuns() throws Exception {
        try (var repository = new SyntheticRepository().with("001_any", "", "")) {
            Path ledger = repository.root.resolve("expected/reference.yaml");
            Files.writeString(ledger, "rows: " + nested(100, "x"));
            var ended = repository.run();
            assertThat(ended.output().strip(), is(ledger + ", line 1" + TOO_DEEP));
            assertThat(ended.exitCode(), is(2));
        }
    }
}
