package systems.kv;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import deploy.Deployment;
import hunt.AdminAction;
import hunt.Hunt;
import hunt.Idle;
import hunt.MemoryCluster;
import hunt.Round;
import hunt.SimpleTarget;
import hunt.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class VoterAgreementTest {
    private static final Set<String> ALL = Set.of("1", "2", "3");
    private static final Set<String> STALE = Set.of("2", "3");

    @TempDir
    private Path folder;

    private record Lists(Callable<Set<String>> ofOthers, Callable<Set<String>> ofThird) implements Reconfiguration {
        @Override
        public Set<String> voters(int via) throws Exception {
            return via == 3 ? ofThird.call() : ofOthers.call();
        }

        @Override
        public void remove(int via, int node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void add(int via, int node) {
            throw new UnsupportedOperationException();
        }
    }

    private Result run(Callable<Set<String>> ofThird) {
        return run(() -> ALL, ofThird);
    }

    private Result run(Callable<Set<String>> ofOthers, Callable<Set<String>> ofThird) {
        var agreement = new VoterAgreement(new Lists(ofOthers, ofThird), List.of(1, 2, 3));
        return TestCase.run(
                folder,
                List.of("--time-scale", "0.02", "--seed", "1"),
                Idle.replaying(
                        c -> Hunt.run(
                                c,
                                _ -> SimpleTarget.of(MemoryCluster.start(c, 3), round -> {
                                    agreement.countVoters();
                                    round.applyFaults();
                                    c.check("round.has-run", round.name(), is("r1"));
                                    agreement.check(round);
                                })),
                        "round",
                        "wait 1"));
    }

    @Test
    void aListThatStaysStaleFails() {
        List<Result.CheckResult> failed = run(() -> STALE).checksWith(Verdict.FAIL);
        assertThat(failed.stream().map(Result.CheckResult::id).toList(), contains("999/cluster.voters-agree-in-time"));
        assertThat(failed.toString(), containsString("{1=[1, 2, 3], 2=[1, 2, 3], 3=[2, 3]}"));
    }

    @ParameterizedTest
    @CsvSource({"2, true", "1000000, false"})
    void anOpenRemovalIsRetriedOnlyOnceTheOthersAgree(int staleAnswers, boolean agree) {
        var questions = new AtomicInteger();
        var lists = new Lists(() -> ALL, () -> questions.incrementAndGet() > staleAnswers ? ALL : STALE);
        var agreement = new VoterAgreement(lists, List.of(1, 2, 3));
        List<Boolean> seen = new CopyOnWriteArrayList<>();
        TestCase.run(
                folder,
                List.of("--time-scale", "0.02", "--seed", "1"),
                Idle.replaying(
                        c -> Hunt.run(c, _ -> new Removing(c, MemoryCluster.start(c, 3), agreement, seen)),
                        "round",
                        "remove 1"));
        assertThat(seen.getFirst(), is(agree));
    }

    /** Its action takes the node over, so that the heal waits for it. */
    private static final class Removing implements Target, AdminAction {
        private final Case c;
        private final Deployment deployment;
        private final VoterAgreement agreement;
        private final List<Boolean> seen;
        private volatile Round round;

        Removing(Case c, Deployment deployment, VoterAgreement agreement, List<Boolean> seen) {
            this.c = c;
            this.deployment = deployment;
            this.agreement = agreement;
            this.seen = seen;
        }

        @Override
        public void run(Round next) {
            round = next;
            round.applyFaults();
            c.check("round.has-run", round.name(), is("r1"));
        }

        @Override
        public Deployment deployment() {
            return deployment;
        }

        @Override
        public Map<String, AdminAction> actions() {
            return Map.of("remove", this);
        }

        @Override
        public void perform(int node, int leader) {
            seen.add(agreement.awaitWithout(node, round));
        }

        @Override
        public boolean takesNodeOver() {
            return true;
        }
    }

    @Test
    void aFailedRequestDoesNotExcuseAStaleList() {
        var questions = new AtomicInteger();
        Result result = run(() -> {
            if (questions.incrementAndGet() % 2 == 0) throw new IOException("no answer");
            return STALE;
        });
        assertThat(result.verdict(), is(Verdict.FAIL));
    }

    @Test
    void aNodeWhoseFirstRequestsFailIsStillCompared() {
        var questions = new AtomicInteger();
        Result result = run(() -> {
            if (questions.incrementAndGet() <= 3) throw new IOException("connection reset");
            return STALE;
        });
        assertThat(result.checksWith(Verdict.FAIL).toString(), containsString("3=[2, 3]"));
    }

    @Test
    void aNodeThatNeverAnswersFails() {
        Result result = run(() -> {
            throw new TimeoutException();
        });
        assertThat(result.checksWith(Verdict.FAIL).toString(), containsString("node 3 does not answer"));
    }

    @Test
    void aVoterThatAllNodesHaveLostFails() {
        var questions = new AtomicInteger();
        Result result = run(() -> questions.incrementAndGet() == 1 ? ALL : STALE, () -> STALE);
        assertThat(result.checksWith(Verdict.FAIL).toString(), containsString("there were 3 before"));
    }

    private static Callable<Set<String>> answeringOnce() {
        var questions = new AtomicInteger();
        return () -> {
            if (questions.incrementAndGet() > 1) throw new IOException("the configuration is corrupt");
            return ALL;
        };
    }

    @Test
    void aRefusalFailsIfAllNodesUsedToAnswer() {
        assertThat(run(answeringOnce()).checksWith(Verdict.FAIL).toString(), containsString("node 3 does not answer"));
    }

    @Test
    void aClusterWhoseLeaderRefusesTooFails() {
        Callable<Set<String>> anyNode = answeringOnce();
        assertThat(run(anyNode, anyNode).checksWith(Verdict.FAIL).toString(), containsString("no node lists"));
    }

    @Test
    void aHuntInWhichNoNodeEverListsTheVotersIsUndecided() {
        Callable<Set<String>> refusing = () -> {
            throw new IOException("no such endpoint");
        };
        Result result = run(refusing, refusing);
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("no node has listed the voters"));
    }

    @Test
    void aNodeNeedNotBeAVoter() {
        Result result = run(() -> STALE, () -> STALE);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aNodeThatListsNobodyFails() {
        assertThat(run(Set::of).verdict(), is(Verdict.FAIL));
    }

    @Test
    void aListMayLag() {
        var questions = new AtomicInteger();
        Result result = run(() -> questions.incrementAndGet() < 4 ? STALE : ALL);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(questions.get(), greaterThan(3));
    }

    @Test
    void aFollowerMayRefuseTheQuestion() {
        Result result = run(() -> {
            throw new IOException("not the leader");
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
