package hunt.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import hunt.finding.Rate;
import hunt.finding.ReleasedTitles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import kit.Leftovers;
import kit.Together;
import kit.Unchecked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CorpusTest {
    @TempDir
    private Path root;

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    private Corpus open() {
        return Corpus.in(root, "case", "../my store", warnings::add);
    }

    private static KeptFinding finding(String title, long at) {
        return new KeptFinding(
                title,
                ReleasedTitles.read(title, ""),
                KeptFinding.Origin.UNKNOWN,
                "lost",
                List.of("kill 1"),
                Rate.UNKNOWN,
                0,
                KeptFinding.Status.NEW,
                false,
                at,
                at);
    }

    private static Explored reached(String function) {
        return new Explored(Map.of("functions", Set.of(function)), Map.of());
    }

    @Test
    void aSimulatedFindingDoesNotReplaceItsNamesakeFromAnEarlierRelease() throws IOException {
        KeptFinding real = finding("lost", 1);
        open().add(Explored.NOTHING, List.of(real));
        for (Path file : Leftovers.entries(open().folder()))
            Files.writeString(file, Files.readString(file).replaceAll(",\\s*\"simulated\" ?: false", ""));
        var origin = new KeptFinding.Origin(List.of(), 3, true);
        var simulated = new KeptFinding(
                "lost", real.signature(), origin, "", real.steps(), real.rate(), 0, real.status(), false, 2, 2);
        open().add(Explored.NOTHING, List.of(simulated));
        assertThat(Set.copyOf(open().findings()), is(Set.of(real, simulated)));
    }

    @Test
    void concurrentHuntsLoseNothing() {
        Together.each(
                List.of("a", "b", "c", "d", "e", "f"),
                name -> Unchecked.run(() -> open().add(reached(name), List.of(finding(name, 1)))));
        assertThat(open().explored().features("functions"), hasSize(6));
        assertThat(open().findings(), hasSize(6));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "[1]", "{\"title\": \"cut of", "<<<<<<< HEAD"})
    void aDamagedFileIsSkippedWithOneWarning(String content) throws IOException {
        Corpus corpus = open();
        corpus.add(reached("a"), List.of(finding("whole", 1)));
        for (String name : List.of("finding-0.json", "episode-0.json", "explored.json"))
            Files.writeString(corpus.folder().resolve(name), content);
        corpus.add(reached("b"), List.of());
        assertThat(corpus.findings(), contains(finding("whole", 1)));
        assertThat(corpus.explored(), is(reached("b")));
        assertThat(warnings, hasSize(2));
    }

    @Test
    void itIsBoundedAndKeepsTheLatestFindings() throws IOException {
        Path ofKilledWriter =
                Files.createFile(Files.createDirectories(open().folder()).resolve(".explored.json.12-1"));
        open().add(
                        Explored.NOTHING,
                        IntStream.range(0, 150)
                                .mapToObj(i -> finding("f" + i, i))
                                .toList());
        assertThat(
                open().findings().stream().mapToLong(KeptFinding::seenAt).min().orElseThrow(), is(50L));
        assertThat(Files.exists(ofKilledWriter), is(false));
    }

    @Test
    void theSightingOfOneShardOutweighsTheLaterMissOfAnother() {
        KeptFinding old = finding("bug", 1);
        KeptFinding seen = old.recurred(1, 2);
        KeptFinding missed = old.passed(5, true, 3);
        assertThat(List.of(seen.merge(missed), missed.merge(seen), old.merge(missed)), contains(seen, seen, missed));
    }

    @Test
    void formatOneOpensWithWindowsLineEndsAndLaterFields() throws IOException {
        String text = """
            \uFEFF{"title": "bug", "counterexample": "lost", "steps": ["kill 1"],\r
             "status": "NEW", "seenAt": 1, "triedAt": 1, "later": true}\r
            """;
        Files.writeString(Files.createDirectories(open().folder()).resolve("finding-0.json"), text);
        assertThat(open().findings(), contains(finding("bug", 1)));
    }

    @Test
    void aMergeDoesNotPassOverADamagedFinding(@TempDir Path merged) throws IOException {
        var nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        var merge = new CorpusMerge(merged, nowhere, nowhere);
        open().add(reached("a"), List.of());
        assertThat(merge.run(List.of(root)), is(0));
        Files.writeString(open().folder().resolve("finding-0.json"), "{");
        assertThat(merge.run(List.of(root)), is(1));
    }
}
