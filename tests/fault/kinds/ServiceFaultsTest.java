package fault.kinds;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import deploy.Deployment;
import driver.FaultModel;
import hunt.FakeHunt;
import hunt.StandaloneSteps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kit.Case;
import kit.Result;
import kit.TestCase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import search.ScheduleStep;
import systems.service.Service;

@Tag("long")
class ServiceFaultsTest {
    @TempDir
    private Path folder;

    @Test
    void everyKindOfFaultHitsAService() throws IOException {
        List<String> flags = new ArrayList<>(EveryFault.twoReleases(folder, Journal.SCRIPT));
        flags.addAll(List.of("--timeout", "900"));
        EveryFault.assertPasses(TestCase.run(
                folder,
                flags,
                c -> Journal.check(
                        c,
                        Journal.service(c, "fsync")
                                .nodes(2)
                                .onLossyDisks()
                                .upgradable()
                                .start(),
                        it -> EveryFault.apply(c, it))));
    }

    @Test
    void noFurtherNodeGoesDownUntilCopiesAreRestored() {
        Set<Integer> faultsAtRestores = new TreeSet<>();
        EveryFault.assertPasses(TestCase.run(folder, c -> {
            Deployment deployment = idle(c).start().deployment();
            FaultModel.RestoreCheck atSecondCall =
                    _ -> !faultsAtRestores.add(c.faults().size());
            deployment.tolerates(FaultModel.STANDARD.atMostDown(1).restoredWhen(atSecondCall));
            try (var interpreter = new StandaloneSteps(c, deployment)) {
                interpreter.takeAll(Stream.of("kill 1", "kill 2", "restart 2", "restart 1", "kill 3")
                        .map(ScheduleStep::parse)
                        .toList());
            }
            c.check("faults.are-limited", c.faults().size(), is(2));
        }));
        assertThat(faultsAtRestores, contains(1, 2));
    }

    @Test
    void aHuntAimsAtARoleAndEndsAfterItsRounds() {
        var rounds = new AtomicInteger();
        List<String> flags =
                List.of("--seed", "1", "--faults", "kill", "--no-probes", "--rounds", "3", "--timeout", "900");
        Result result = TestCase.run(
                folder,
                flags,
                c -> idle(c).targeting("leader").hunt((_, round) -> {
                    FakeHunt.applyFaultsUnderWrites(round);
                    c.check("round.is-counted", rounds.incrementAndGet(), lessThanOrEqualTo(3));
                }));
        assertThat(result.reason(), rounds.get(), is(3));
        assertThat(
                result.faults().stream()
                        .map(Result.FaultResult::target)
                        .distinct()
                        .toList(),
                contains("node1"));
    }

    private static Service idle(Case c) {
        return Service.of(c)
                .nodes("leader", 1)
                .nodes("follower", 2)
                .command(_ -> List.of("sleep", "900"))
                .ready(_ -> true);
    }
}
