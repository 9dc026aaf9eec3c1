package fault.kinds;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import deploy.Deployed;
import deploy.Deployment;
import hunt.StandaloneSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.Result;
import kit.Verdict;
import search.Dice;
import search.ScheduleStep;

/** Applies each kind of fault of the list to a deployment, until it has hit the server. */
final class EveryFault {
    private static final int WAIT_MS = 1500;
    /** A server with few kinds of file operations reaches only the first crash points. */
    private static final int ROUNDS = 5;

    private EveryFault() {}

    /** The case fails unless each kind that the matrix offers was proven and undone, except for the excused ones. */
    static void apply(Case c, Deployed cluster, String... excused) {
        for (FaultKind kind : FaultKinds.IN_REAL_TIME)
            if (!FaultMatrix.offers(c.header().system(), kind))
                c.check(
                        kind.name() + ".is-unavailable",
                        new FaultDraws(cluster.deployment()).unavailable(kind).isPresent(),
                        is(true));
            else if (!List.of(excused).contains(kind.name())
                    && !kind.has(Trait.DAMAGES_NODE)
                    && !kind.has(Trait.NEEDS_PROBE)) apply(c, cluster, kind);
    }

    static void apply(Case c, Deployed cluster, FaultKind kind) {
        c.step(kind.name(), () -> c.check(kind.name() + ".hits", hit(c, cluster.deployment(), kind), is("hit")));
    }

    private static String hit(Case c, Deployment deployment, FaultKind kind) {
        List<String> reasons = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++)
            for (int id : deployment.ids()) {
                List<Integer> targets = kind.name().equals("power-loss") ? deployment.ids() : List.of(id);
                var draws = new FaultDraws(deployment, targets);
                draws.unavailable(kind).ifPresent(reasons::add);
                List<ScheduleStep> steps = new ArrayList<>(
                        draws.draw(kind, new Dice(10L * round + id), _ -> true).orElse(List.of()));
                steps.add(ScheduleStep.waiting(WAIT_MS));
                int before = c.faults().size();
                StandaloneSteps.Outcome outcome;
                try (var interpreter = new StandaloneSteps(c, deployment)) {
                    outcome = interpreter.takeAll(steps);
                }
                outcome.lastMiss().ifPresent(reasons::add);
                if (outcome.hits().contains(kind.name())
                        && c.faults().stream()
                                .skip(before)
                                .anyMatch(it -> kind.description().faultNames().contains(it.name())
                                        && it.witness() != null
                                        && it.undone() != null)) return "hit";
            }
        return reasons.toString();
    }

    /** Flags that name two copies of a program as its releases. */
    static List<String> twoReleases(Path folder, Path program) throws IOException {
        Path older = Files.copy(program, folder.resolve("older"));
        Path newer = Files.copy(program, folder.resolve("newer"));
        for (Path copy : List.of(older, newer))
            Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwxr-xr-x"));
        return List.of("--binary", newer.toString(), "--old-binary", older.toString());
    }

    static void assertPasses(Result result) {
        assumeTrue(result.verdict() != Verdict.SKIP, result.reason());
        assertThat(
                result.reason() + "\n"
                        + result.checksWith(Verdict.FAIL).stream()
                                .map(check -> check.failures().getFirst())
                                .map(failure -> failure.step() + ": " + failure.got())
                                .toList(),
                result.verdict(),
                is(Verdict.PASS));
    }
}
