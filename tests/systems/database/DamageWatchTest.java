package systems.database;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.Database;

/** Corruption and crashes fail a case, also where a witness meets them first. */
class DamageWatchTest {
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

    /** The shell of COPY is a child of the backend. */
    @Test
    void theCrashOfABackendIsAFailure() {
        Result result = witnessing("copy (select 1) to program 'kill -9 $PPID'");
        assertThat(result.verdict() + " " + result.reason(), startsWith("FAIL 999/cluster.no-node-ends-by-itself"));
    }

    @Test
    void anOrdinaryErrorIsNot() {
        assertThat(witnessing("select 1 / 0").verdict(), is(Verdict.INCONCLUSIVE));
    }
}
