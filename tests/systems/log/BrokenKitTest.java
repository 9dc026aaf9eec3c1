package systems.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import compile.Javac;
import compile.Source;
import fault.Injected;
import history.LogHistory;
import history.LogRule;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kit.Case;
import kit.Repository;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.os.ClassPath;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.quorum.LinkFaults;

/** Case 136 judges the kit itself: it is given clusters that break, one after the other, each promise of theirs. Every check of the case is seen red. */
class BrokenKitTest {
    private static final String CASE = "cases/136_framework_self_test.java";

    @TempDir
    Path folder;

    private URLClassLoader classes;
    private Constructor<?> story;
    private int runs;

    @BeforeEach
    void compileTheCase() throws Exception {
        Path into = Files.createDirectory(folder.resolve("classes"));
        Javac.SHARED.compile(Source.all(List.of(Repository.find().root().resolve(CASE))), ClassPath.OWN, into);
        classes =
                new URLClassLoader(new URL[] {into.toUri().toURL()}, getClass().getClassLoader());
        story = classes.loadClass("FrameworkSelfTest")
                .getDeclaredConstructor(Case.class, LogCluster.class, LogCluster.class);
        story.setAccessible(true);
    }

    @AfterEach
    void close() throws Exception {
        classes.close();
    }

    /** How the clusters of one run keep their promises. */
    private enum Kit {
        SOUND,
        MISUSE_IS_SILENT,
        JUDGE_SLEEPS,
        JUDGE_SEES_GHOSTS,
        CLOSE_LEAVES_ALL,
        ONE_FOR_BOTH
    }

    private static class Cluster extends LogCluster {
        private final Kit kit;

        Cluster(Case c, Kit kit, ClusterConfig config) {
            super(c, new TinyLog(c, config), config);
            this.kit = kit;
            // its leader poller would keep writing while the folder is deleted
            if (kit == Kit.CLOSE_LEAVES_ALL) c.closeAtEnd(super::close);
            launch();
        }

        private boolean silent() {
            return kit == Kit.MISUSE_IS_SILENT;
        }

        @Override
        public LogNode node(int id) {
            return super.node(silent() ? Math.min(id, config().nodeCount()) : id);
        }

        @Override
        public void kill(Integer... ids) {
            if (!silent() || living().containsAll(Set.of(ids))) super.kill(ids);
        }

        @Override
        public LinkFaults network() {
            return !silent()
                    ? super.network()
                    : new LinkFaults(null, () -> null, () -> "", null, Duration.ZERO) {
                        @Override
                        public Injected isolate(Integer... nodes) {
                            return null;
                        }

                        @Override
                        public links.Links links() {
                            return Cluster.super.network().links();
                        }
                    };
        }

        @Override
        public List<String> violations(LogRule rule, LogHistory history) {
            return kit == Kit.JUDGE_SLEEPS
                    ? List.of()
                    : kit == Kit.JUDGE_SEES_GHOSTS ? List.of("a ghost") : super.violations(rule, history);
        }

        @Override
        public void close() {
            if (kit != Kit.CLOSE_LEAVES_ALL) super.close();
        }
    }

    private Result judged(Kit kit) {
        return TestCase.run(folder.resolve("run" + ++runs), c -> {
            var linked = new Cluster(c, kit, new ClusterConfig("linked", 3, true, 1, Map.of(), new Bounds(1)));
            var plain = kit == Kit.ONE_FOR_BOTH
                    ? linked
                    : new Cluster(c, kit, new ClusterConfig("plain", 3, false, 1, Map.of(), new Bounds(1)));
            Object told = story.newInstance(c, linked, plain);
            for (String step : List.of("addresses", "misuse", "lostProxy", "rules", "closed")) {
                var method = told.getClass().getDeclaredMethod(step);
                method.setAccessible(true);
                method.invoke(told);
            }
        });
    }

    private static Set<String> red(Result result) {
        return result.checksWith(Verdict.FAIL).stream()
                .map(Result.CheckResult::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void eachCheckNoticesAKitThatIsBroken() {
        Result sound = judged(Kit.SOUND);
        assertThat(sound.reason() + sound.checksWith(Verdict.FAIL), sound.verdict(), is(Verdict.PASS));
        Set<String> never = sound.checks().stream()
                .map(Result.CheckResult::id)
                .filter(id -> !id.matches("999/([rk]\\d+|cluster|leftover)\\..*"))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(never, hasItems("999/double-kill.throws", "999/rules.replicas-differ", "999/closed.nothing-runs"));
        var reasons = new StringBuilder();
        for (Kit broken : Kit.values()) {
            if (broken == Kit.SOUND) continue;
            Result result = judged(broken);
            reasons.append(broken + ": " + result.reason() + "\n");
            Set<String> red = red(result);
            assertThat(broken + " is noticed", red, is(not(empty())));
            never.removeAll(red);
        }
        assertThat(reasons.toString(), never, is(empty()));
    }
}
