package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kit.Gate;
import kit.Repository;
import kit.text.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the gates, the order and the summary lines of a run without arguments. */
@Tag("long")
class DefaultRunTest {
    private static final String PASS = "c.check(\"it.holds\", 1, is(1));";
    private SyntheticRepository repository;

    @BeforeEach
    void createCases() throws IOException {
        repository = new SyntheticRepository()
                .with("001_plain", "", PASS)
                .with("002_slow", "//GATE slow", PASS)
                .with("003_slow", "//GATE slow", PASS)
                .with("004_search", "//TAGS hunt\n//GATE include-random", PASS);
    }

    @AfterEach
    void deleteCases() {
        repository.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1-9                  | SKIP
        1-9 --slow           | SKIP
        4                    | PASS
        004_search           | PASS
        hunt                 | PASS
        1-9 --include-random | PASS
        1-9 --include-all    | PASS
        1-9 --target mine    | PASS
        """)
    void aRandomSearchRunsOnlyOnRequest(String arguments, String verdict) throws Exception {
        var ended = repository.run(arguments.split(" ", -1));
        assertThat(ended.output(), ended.verdicts().get("004_search"), is(verdict));
    }

    @Test
    void aGatedSearchRunsWhenItIsStartedAlone() throws Exception {
        assertThat(repository.startAlone("004_search").waitFor(), is(0));
    }

    @Test
    void onlyTheSearchesOfOurOwnServersHaveNoGate() {
        List<String> ungated = CaseFile.all(Repository.find()).stream()
                .flatMap(file -> file.header().stream())
                .filter(header ->
                        header.tags().contains("random") && header.gate().isEmpty())
                .map(header -> header.number() / 100 + "xx")
                .distinct()
                .toList();
        assertThat("of the reference servers and the example bank", ungated, contains("0xx", "2xx", "3xx", "8xx"));
        assertThat(
                CaseFile.all(Repository.find()).stream()
                        .filter(file -> file.id().equals("802"))
                        .map(file -> file.header().orElseThrow().gate().orElse(""))
                        .toList(),
                contains(Gate.RANDOM.name()));
    }

    @Test
    void theRunSaysWhatItWillDoAndSumsUpItsSkips() throws Exception {
        String output = repository.with("005_plain", "", PASS).run().output();
        assertThat(output, startsWith("Running 2 cases (3 more are gated), in about "));
        assertThat(
                output,
                stringContainsInOrder(
                        "Skipped, so not checked:\n   2  it takes longer than a minute",
                        "(002, 003)\n   1  it searches",
                        "(004)\n--include-all opens all gates."));
        assertThat(repository.run("--include-all").output(), not(containsString("SKIP")));
    }

    @Test
    void aLongRunSaysHowToRunFewer() throws Exception {
        SyntheticRepository.save(
                repository.root.resolve("expected/durations.json"), "{\"001_plain\": 600000, \"004_search\": 1}");
        assertThat(repository.run("1,4").output(), startsWith("Running 2 cases, in about 10 minutes. For fewer, give"));
    }

    @Test
    void theCoreComesFirstAndThenTheLoads() throws Exception {
        repository.with("401_other", "", PASS).with("601_load", "//TAGS load\n//WEIGHT alone", PASS);
        SyntheticRepository.save(
                repository.root.resolve("expected/durations.json"),
                "{\"001_plain\": 1, \"401_other\": 3, \"601_load\": 2}");
        assertThat(
                repository.run("--jobs", "1").output(),
                stringContainsInOrder("[001] PASS", "[601] PASS", "[401] PASS"));
    }

    @Test
    void theCpuTimeOfEndedServersCounts() throws Exception {
        String spin = "new ProcessBuilder(\"bash\", \"-c\", \"ulimit -t 2; while :; do :; done\").start().waitFor();";
        repository.with("005_spins", "", spin + PASS).run("5");
        Path run = repository.root.resolve("runs/latest/run.json");
        assertThat(Json.MAPPER.readTree(run.toFile()).at("/cases/0/cpuMs").asInt(), greaterThan(900));
        var past = new PastRuns(new Repository(repository.root), "reference");
        assertThat(past.cores("005_spins").isPresent(), is(true));
    }
}
