package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A name of {@code --target} may stand for a driver file of the collection. */
class TargetOfDriverTest {
    private static Options options(String... args) {
        var options = new Options();
        new CommandLine(CommandLine.Model.CommandSpec.forAnnotatedObject(options)).parseArgs(args);
        return options;
    }

    @Test
    void mongodbIsJudgedByItsDriverAndItsLedger() {
        Options options = options("--target", "mongodb");
        Path drivers = Repository.find().root().resolve("drivers");
        assertThat(options.driver(), is(Optional.of(drivers.resolve("MongoReplicaSet.java"))));
        Path ledger = Ledger.file(Repository.find(), options, options.target());
        assertThat(ledger, is(drivers.resolve("MongoReplicaSet.yaml")));
    }

    @Test
    void aDriverOfOnesOwnWins() {
        Options options = options("--target", "mongodb", "--driver", "Mine.java");
        assertThat(options.driver(), is(Optional.of(Path.of("Mine.java"))));
        assertThat(options.target(), is("mongodb"));
    }

    @Test
    void otherTargetsHaveNoDriver() {
        assertThat(options("--target", "etcd").driver(), is(Optional.empty()));
    }
}
