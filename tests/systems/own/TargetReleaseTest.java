package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import compile.Directives;
import driver.KeyValueServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.Header;
import kit.Ledger;
import kit.Options;
import kit.Repository;
import kit.TestCase;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.UsageError;
import kit.cli.TargetValidator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A bundled driver runs the release that {@code --target} names. */
@Tag("long")
class TargetReleaseTest {
    private final Repository repository = Repository.find();

    @TempDir
    Path folder;

    private static Options ofRunner(String... words) {
        return CommandLine.populateCommand(new Options(), words);
    }

    private Header header(String number) {
        return Header.of(repository.caseFiles().stream()
                .filter(file -> file.getFileName().toString().startsWith(number))
                .findFirst()
                .orElseThrow());
    }

    private List<String> systemsOf(String target) {
        var validator = new TargetValidator(ofRunner("--target", target), repository);
        return TestedSystems.all().stream()
                .filter(validator::knowsTarget)
                .map(TestedSystem::name)
                .toList();
    }

    private String refusal(String... words) {
        var validator = new TargetValidator(ofRunner(words), repository);
        TestedSystem keyValue = TestedSystems.called("etcd");
        return assertThrows(UsageError.class, () -> validator.requireReady(keyValue))
                .getMessage();
    }

    @Test
    void theLibraryAndTheRepeatCommandHaveTheRelease() {
        List<String> seen = new ArrayList<>();
        TestCase.runOn("ferrium", folder, List.of("--target", "zookeeper-kv@3.9.4", "--timeout", "600"), c -> {
            seen.add(OwnServer.of(c, c.options().driver().orElseThrow(), KeyValueServer.class)
                    .libraries());
        });
        assertThat(seen, contains(containsString("zookeeper-3.9.4.jar")));
        assertThat(
                Options.parse(header("248"), "--target", "zookeeper-kv@3.9.4").flagsGiven(),
                hasItem("zookeeper-kv@3.9.4"));
    }

    @Test
    void theReleasedNameOfZooKeeperStillSelectsOnlyCoordination() {
        assertThat(systemsOf("zookeeper@3.9.4"), contains("coordination"));
        assertThat(systemsOf("zookeeper-kv@3.9.4"), contains("ferrium"));
        assertThat(ledgerOf("zookeeper-kv@3.9.4").rowsOf("222/big-value.acked").size(), is(1));
    }

    @Test
    void aPlainNumberKeepsTheQualifierAndSelectsSystemAndRows() {
        TestedSystem keyValue = TestedSystems.called("etcd");
        for (String release : List.of("1.1.0", "1.1.0.Final")) {
            Path copy = keyValue.driverOf("jgroups-raft", release).orElseThrow().write(repository);
            assertThat(Directives.of(copy).libraries(), contains("org.jgroups:jgroups-raft:1.1.0.Final"));
        }
        assertThat(systemsOf("jgroups-raft@1.1.0"), contains(keyValue.name()));
        assertThat(ledgerOf("jgroups-raft@1.1.0").about("248"), not(empty()));
        assertThat(ledgerOf("jgroups-raft@2.0.0").about("248"), empty());
    }

    private Ledger ledgerOf(String target) {
        Options options = ofRunner("--target", target);
        return Ledger.of(repository, options, options.target());
    }

    @Test
    void aReleaseThatCannotBeUsedIsRefusedBeforeAnyCase() {
        assertThat(refusal("--target", "zookeeper-kv@"), containsString("a release is a version"));
        assertThat(refusal("--target", "zookeeper-kv@3.9 x,3.9.4"), containsString("a release is a version"));
        assertThat(refusal("--target", "jgroups-raft@0.0.0"), containsString("@0.0.0: this release does not exist"));
        assertThat(refusal("--target", "mongodb@7.0"), containsString("no version of mongodb can be chosen"));
        String own = repository.root().resolve("docs/examples/MyStore.java").toString();
        assertThat(refusal("--target", "zookeeper-kv@3.9.4", "--driver", own), containsString("names the release"));
    }
}
