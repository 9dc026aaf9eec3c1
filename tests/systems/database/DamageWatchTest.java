package systems.database;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hunt.StandaloneSteps;
import java.nio.file.Path;
import java.util.List;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import search.ScheduleStep;
import systems.Database;

/** Corruption and crashes fail a case, also where a witness meets them first. */
class DamageWatchTest {
    /** The shell of COPY is a child of the backend. */
    private static final String CRASH = "copy (select 1) to program 'kill -9 $PPID'";

    @TempDir
    Path temp;

    private Result witnessing(String statement) {
        Result result = TestCase.run(temp, List.of(), 8, c -> {
            try (var database = Database.cluster(c).start();
                    var session = database.session()) {
                c.witness("the server takes it", session.outside(statement).said(), is(Outcome.COMMITTED));
            }
        });
        assumeTrue(result.verdict() != Verdict.SKIP, result.reason());
        return result;
    }

    @Test
    void reportedCorruptionIsAFailure() {
        Result result = witnessing("do $$ begin raise 'bad page' using errcode = 'data_corrupted'; end $$");
        assertThat(result.verdict() + " " + result.reason(), startsWith("FAIL 999/server.reports-no-corruption"));
    }

    @Test
    void theCrashOfABackendIsAFailure() {
        Result result = witnessing(CRASH);
        assertThat(result.verdict() + " " + result.reason(), startsWith("FAIL 999/cluster.no-node-ends-by-itself"));
    }

    /** The first crash is the disk's doing, and the second one is not. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"fail-write 1, restart 1", "full-disk 1, free-disk 1"})
    void aCrashIsExcusedOnlyWhileTheDiskFails(String fault, String undo) {
        Result result = TestCase.run(temp, List.of(), c -> {
            var database = Database.cluster(c).onLossyDisks().start();
            try (var steps = new StandaloneSteps(c, database.deployment());
                    var session = database.session()) {
                steps.take(ScheduleStep.parse(fault));
                session.outside(CRASH);
                steps.take(ScheduleStep.parse(undo));
            }
            c.step("after the fault", database::checkForCrashes);
            c.step("on a sound disk", () -> {
                try (var session = database.session()) {
                    session.outside(CRASH);
                }
                database.checkForCrashes();
            });
        });
        assumeTrue(result.verdict() != Verdict.SKIP, result.reason());
        assertThat(result.verdict() + " " + result.reason(), startsWith("FAIL 999/cluster.no-node-ends-by-itself"));
        assertThat(
                result.checksWith(Verdict.FAIL).getFirst().failures().getFirst().step(), is("on a sound disk"));
    }

    @Test
    void anOrdinaryErrorIsNot() {
        assertThat(witnessing("select 1 / 0").verdict(), is(Verdict.INCONCLUSIVE));
    }
}
