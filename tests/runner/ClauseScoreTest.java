package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.Repository;
import kit.Result;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import runner.ClauseScore.State;

/** Each clause of a contract counts once, by area. */
class ClauseScoreTest {
    private final Contract contract = Contract.all(Repository.find()).stream()
            .filter(k -> k.system().equals("s3"))
            .findFirst()
            .orElseThrow();

    @Test
    void clausesAreCountedByArea() {
        var score = new ClauseScore(
                contract,
                "mine",
                new TreeMap<>(
                        Map.of(1, State.KEPT, 2, State.BROKEN, 16, State.KEPT, 17, State.SKIPPED, 18, State.UNDECIDED)),
                Map.of(2, List.of("401/empty.is-listed")));
        assertThat(score.headline(), is("mine keeps 2 of 3 clauses; 1 not offered or skipped, 1 undecided"));
        assertThat(
                score.areas().stream()
                        .map(a -> a.name() + " " + a.kept() + "/" + a.decided() + " " + a.broken())
                        .toList(),
                is(List.of("Objects and metadata 1/2 [A2]", "Ranges 1/1 []")));
        assertThat(score.broken().getFirst().bitten(), containsString("Hadoop"));
    }

    @Test
    void aClauseThatTheContractDoesNotHaveCountsNowhere() {
        var score = new ClauseScore(contract, "mine", new TreeMap<>(Map.of(1, State.KEPT)), Map.of());
        score.add(9999, List.of(), null);
        assertThat(score.headline(), is("mine keeps 1 of 1 clauses"));
    }

    @Test
    void aFailureThatAStarvedMachineExplainsBreaksNoClause() {
        var score = new ClauseScore(contract, "mine", new TreeMap<>(), new TreeMap<>());
        Map.of(1, Verdict.INCONCLUSIVE, 2, Verdict.FAIL).forEach((clause, verdict) -> {
            var checks = List.of(new Result.CheckResult("401/get.in-time", verdict, 1, 1, 0, List.of()));
            score.add(
                    clause,
                    List.of(),
                    new Result(
                            "401_objects",
                            "",
                            "mine",
                            0,
                            verdict,
                            "",
                            "",
                            0,
                            0,
                            List.of(),
                            checks,
                            List.of(),
                            List.of(),
                            List.of()));
        });
        assertThat(score.states(), is(Map.of(1, State.UNDECIDED, 2, State.BROKEN)));
    }

    @Test
    void runsStandSideBySide() throws Exception {
        JsonNode one = new ObjectMapper().readTree("""
            {"target": "a", "kept": 1, "decided": 2, "areas": [{"name": "Ranges", "kept": 1, "decided": 2}], "clauses": {"A16": {"state": "kept"}, "A17": {"state": "broken"}}}\
            """);
        JsonNode other = new ObjectMapper().readTree("""
            {"target": "b", "kept": 0, "decided": 0, "areas": [], "clauses": {}}\
            """);
        assertThat(
                ScoreMatrix.lines(List.of(one, other)),
                is(List.of(
                        "|  | a | b |",
                        "| --- | --- | --- |",
                        "| Ranges | 1 of 2 | – |",
                        "| **all** | **1 of 2** | **0 of 0** |",
                        "| broken | A17 |  |")));
    }
}
