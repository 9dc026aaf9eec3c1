package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.Header;
import kit.Repository;
import kit.Result;
import kit.Verdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuDemandTest {
    @TempDir
    private Path root;

    @BeforeEach
    void recordOneCase() throws IOException {
        Path expected = Files.createDirectory(root.resolve("expected"));
        Files.writeString(expected.resolve("durations.json"), "{\"101_a\": 1000}");
        Files.writeString(expected.resolve("cpu-times.json"), "{\"101_a\": 250}");
    }

    private CpuDemand demandOn(String target) {
        return new CpuDemand(new PastRuns(new Repository(root), target));
    }

    static Header header(String name, String system) {
        return Header.parse(
                Path.of(name + ".java"),
                List.of("//DESCRIPTION d", "//MAIN C", "//DEPS ../lib/Casebook.java", "//SYSTEM " + system));
    }

    static CaseOutcome outcome(Header header, Verdict verdict) {
        var turn = new Turn(new CaseFile(header.file(), Optional.of(header), Optional.empty()), 1);
        Result result =
                Result.broken(header.name(), "d", "mine", verdict, "why").judged(verdict, "why", 1000);
        return new CaseOutcome(turn, result, header.file(), "", List.of(), null);
    }

    @Test
    void recordedTimesHoldOnlyForTheDefaultServers() {
        assertThat(demandOn("reference").cores(header("101_a", "log")), is(0.25));
        assertThat(demandOn("mine").cores(header("101_a", "log")), is(1.0));
    }

    @Test
    void anUnknownCaseIsLikeThoseOfItsSystem() {
        CpuDemand demand = demandOn("mine");
        demand.learnFrom(outcome(header("101_a", "log"), Verdict.PASS).withCpuMs(2000));
        demand.learnFrom(outcome(header("102_b", "log"), Verdict.PASS).withCpuMs(1000));
        demand.learnFrom(outcome(header("103_c", "log"), Verdict.SKIP));
        assertThat(demand.cores(header("104_d", "log")), is(1.5));
        assertThat(demand.cores(header("401_e", "s3")), is(1.0));
    }
}
