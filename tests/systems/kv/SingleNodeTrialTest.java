package systems.kv;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import hunt.FakeHunt;
import hunt.FakeReplicas;
import hunt.Target;
import hunt.clusters.Clusters;
import hunt.clusters.Findings;
import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Case;
import kit.Result;
import kit.SetupError;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import search.Choices;

class SingleNodeTrialTest {
    private final List<Integer> started = new ArrayList<>();

    private Target start(Case c, Target.Setup setup) {
        int nodes = setup.choices().rotate("nodes", List.of(3, 1));
        started.add(nodes);
        if (nodes > 1) return new FakeReplicas(c, nodes, FakeReplicas.Defect.NONE);
        return new SingleNodeTrial(c).start(() -> {
            throw SetupError.ofServer("cluster.answers-in-time", "it needs two peers", "");
        });
    }

    @Test
    void aRefusedSizeIsNoFindingAndIsTriedOnce(@TempDir Path folder) {
        var coverage = new Coverage(new Pace());
        Result result = new FakeHunt(folder).run("", c -> {
            var findings = new Findings(c, () -> 0L, _ -> {});
            var clusters = new Clusters(c, FakeHunt::view, setup -> start(c, setup), findings);
            for (int i = 0; i < 2; i++)
                clusters.use(Map.of(), fixed -> Choices.drawn(fixed, 1, 1), coverage, Optional.empty(), _ -> {});
            c.check("findings.are-none", findings.all().size(), is(0));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(started, contains(1, 3, 3));
        assertThat(coverage.summary().get("left out"), containsString("nodes=1 (it needs two peers"));
    }
}
