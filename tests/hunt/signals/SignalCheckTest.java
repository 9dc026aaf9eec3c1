package hunt.signals;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import deploy.AssertionFiles;
import deploy.Deployment;
import hunt.Idle;
import hunt.MemoryCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import kit.Result;
import kit.Symptom;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignalCheckTest {
    private static void panic(Deployment cluster, int node, String message) throws IOException {
        Files.writeString(cluster.node(node).process().log(), "panic: " + message + "\n", StandardOpenOption.APPEND);
    }

    @Test
    void damageExcusesItsNodeFromTheHitToTheEndOfTheRound(@TempDir Path folder) {
        List<String> causes = new ArrayList<>();
        TestCase.run(folder, List.of(), c -> {
            Deployment cluster = MemoryCluster.start(c, 3);
            var signals = new SignalCheck(c, cluster, new AssertionFiles(c), (_, _) -> {});
            panic(cluster, 1, "before");
            signals.diskIsAboutToFail(1, DiskExcuse.DAMAGE, () -> true);
            signals.diskIsAboutToFail(3, DiskExcuse.DAMAGE, () -> false);
            signals.diskWorksAgain(1);
            panic(cluster, 1, "runtime error: index out of range");
            panic(cluster, 2, "elsewhere");
            panic(cluster, 3, "missed");
            signals.roundBegins();
            panic(cluster, 1, "later");
            c.observe(signals::check)
                    .violations()
                    .forEach(it -> causes.add(it.symptom().cause()));
        });
        assertThat(causes, contains("panic: before", "panic: elsewhere", "panic: missed", "panic: later"));
    }

    @Test
    void aFailingCallExcusesOnlyADeliberateEndWhileItLasts(@TempDir Path folder) {
        List<String> causes = new ArrayList<>();
        TestCase.run(folder, List.of(), c -> {
            Deployment cluster = MemoryCluster.start(c, 1);
            var signals = new SignalCheck(c, cluster, new AssertionFiles(c), (_, _) -> {});
            signals.diskIsAboutToFail(1, DiskExcuse.FAILED_CALL, () -> true);
            panic(cluster, 1, "cannot save the state");
            panic(cluster, 1, "runtime error: nil pointer dereference");
            signals.diskWorksAgain(1);
            panic(cluster, 1, "after the restart");
            c.observe(signals::check)
                    .violations()
                    .forEach(it -> causes.add(it.symptom().cause()));
        });
        assertThat(causes, contains("panic: runtime error: nil pointer dereference", "panic: after the restart"));
    }

    @Test
    void anExcusedAssertionIsRemembered(@TempDir Path folder) {
        Result result = TestCase.run(folder, c -> {
            var files = new AssertionFiles(c);
            c.context().bind(AssertionFiles.class, files);
            Deployment cluster = Idle.cluster(c, 1).deployment();
            var signals = new SignalCheck(c, cluster, files, (_, _) -> {});
            signals.diskIsAboutToFail(1, DiskExcuse.DAMAGE, () -> true);
            signals.check();
            c.check("none.is-excused", signals.hasExcusedAssertion(), is(false));
            Files.writeString(
                    files.nodesByFile().keySet().iterator().next(),
                    "{\"antithesis_assert\": {\"display_type\": \"Unreachable\", \"hit\": true}}\n");
            signals.check();
            c.check("one.is-excused", signals.hasExcusedAssertion(), is(true));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void noDiskFaultExplainsADataRace() {
        var race = Symptom.NONE.shownBy("node1 logged: WARNING: DATA RACE");
        assertThat(DiskExcuse.DAMAGE.explains(race) || DiskExcuse.FAILED_CALL.explains(race), is(false));
    }
}
