package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.Repository;
import kit.Result;
import kit.Symptom;
import kit.TestCase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultSymptomsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"true, UNDECIDED", "false, SKIPPED"})
    void aClauseBehindAnEarlyEndIsUndecided(boolean endsEarly, ClauseScore.State state) {
        Result result = TestCase.run(folder, c -> {
            c.check("first.holds", 1, is(2));
            if (endsEarly) throw new IllegalStateException("a consequence");
        });
        var score = new ClauseScore(Contract.all(Repository.find()).getFirst(), "mine", new TreeMap<>(), Map.of());
        score.add(1, List.of("later.holds"), result);
        assertThat(score.states(), is(Map.of(1, state)));
    }

    @Test
    void aWrongAnswerHasItsNode() {
        Result result = TestCase.run(folder, c -> {
            c.trail().exchange("a read", "n2", "old");
            c.check("read.is-new", "old", is("new"));
            c.check("read.is-new", "other", is("new"));
            c.trail().exchange("another read");
            c.check("read.is-new", "old", is("new"));
        });
        assertThat(
                result.checks().getFirst().failures().stream()
                        .map(Result.Failure::symptom)
                        .toList(),
                contains(Symptom.NONE.onNode("n2"), Symptom.NONE, Symptom.NONE));
    }
}
