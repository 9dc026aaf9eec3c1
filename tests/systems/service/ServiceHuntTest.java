package systems.service;

import static history.linear.Linearizable.linearizable;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import driver.NotTaken;
import driver.Told;
import history.linear.Effect;
import history.linear.Model;
import hunt.Idle;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import workload.ClientGroup;
import workload.Op;
import workload.OpHistory;
import workload.Workload;

@Tag("long")
class ServiceHuntTest {
    @TempDir
    private Path folder;

    private record Touch(String operation, boolean works) implements Op.Write<Integer, Boolean> {
        @Override
        public Boolean send(Integer node) throws NotTaken {
            if (!works) throw new NotTaken("not implemented");
            return true;
        }
    }

    private record Touching(boolean bothWork) implements Workload {
        @Override
        public List<ClientGroup<?>> clients() {
            return List.of(ClientGroup.<Integer>writers("w", node -> node, List.of(1), caller -> {
                caller.send(new Touch("first", bothWork));
                caller.send(new Touch("second", true));
            }));
        }

        @Override
        public void check(Case c, OpHistory history) {
            c.check("it.holds", history.isComplete(), is(true));
        }
    }

    private enum Switch {
        ON,
        READ,
        OFF,
        READ_AGAIN;

        boolean after(boolean on) {
            return this == ON || (on && this != OFF);
        }

        boolean perform(AtomicBoolean on, String flawOfOff) throws Exception {
            return switch (this == OFF ? flawOfOff : "none") {
                case "rejects" -> throw new NotTaken("not implemented");
                case "never answers" -> throw new SocketTimeoutException();
                case "ignores" -> false;
                default -> {
                    on.set(after(on.get()));
                    yield on.get();
                }
            };
        }
    }

    private static Service idle(Case c) {
        return Service.of(c)
                .nodes(3)
                .onLoopback()
                .command(_ -> List.of("sleep", "900"))
                .ready(_ -> true);
    }

    private Result replay(String steps, Verdict verdict, Case.Body hunt) {
        Result result = TestCase.run(
                folder, List.of("--seed=1"), Idle.replaying(hunt, ("settings disk-mode=real; " + steps).split("; ")));
        assertThat(result.toString(), result.verdict(), is(verdict));
        return result;
    }

    @Test
    void actionsFindTheLeaderOfALongLivedCluster() {
        List<Integer> aimed = new CopyOnWriteArrayList<>();
        replay(
                "round; await leader; rotate leader; await actions; round; rotate 3; await actions",
                Verdict.PASS,
                c -> idle(c).leader(_ -> Told.leader(2))
                        .action("rotate", (node, leader) -> aimed.addAll(List.of(node.id(), leader.id())))
                        .huntWorkloads((_, _) -> List.of(new Touching(true))));
        assertThat(aimed, contains(2, 2, 3, 2));
    }

    @Test
    void anOperationThatNeverSucceedsIsNoPass() {
        Result result = replay(
                "round; rotate 1; await actions",
                Verdict.INCONCLUSIVE,
                c -> idle(c).action("rotate", (_, _) -> {}).huntWorkloads((_, _) -> List.of(new Touching(false))));
        assertThat(result.reason(), containsString("first never succeeded"));
    }

    @ParameterizedTest
    @CsvSource({"none, PASS", "rejects, INCONCLUSIVE", "never answers, INCONCLUSIVE", "ignores, FAIL"})
    void eachOperationOfASharedObjectMustWork(String flaw, Verdict verdict) {
        Model<Boolean, Switch, Boolean> model = Model.of(
                _ -> "switch", false, (on, action) -> List.of(new Effect<>(action.after(on), action.after(on))));
        replay(
                "round; rotate 1; await actions",
                verdict,
                c -> idle(c).action("rotate", (_, _) -> {}).hunt((cluster, round) -> {
                    var shared = cluster.judgedBy(model);
                    var on = new AtomicBoolean();
                    var turns = new CountDownLatch(10);
                    cluster.clients(1, (node, _) -> {
                        for (Switch action : Switch.values())
                            Unchecked.quietly(() -> shared.ask(node, action, () -> action.perform(on, flaw)));
                        turns.countDown();
                    });
                    turns.await();
                    round.applyFaults();
                    c.check("switch.is-linearizable", shared.judge(), linearizable());
                }));
    }

    @ParameterizedTest
    @ValueSource(strings = {"idle", "silence"})
    void clientsRestAndLeaveTheChoiceLoadToTheCase(String step) {
        var heldTurns = new AtomicInteger();
        replay(
                "round load=mine; await write; " + step + "; wait 300; kill 2; recover",
                Verdict.PASS,
                c -> idle(c).hunt((cluster, round) -> {
                    cluster.clients(1, (_, _) -> {
                        if (round.isIdle() || round.isSilent()) heldTurns.incrementAndGet();
                    });
                    round.applyFaults();
                    cluster.stopClients();
                    c.check("it.holds", round.choices().choose("load", "other", "mine"), is("mine"));
                }));
        assertThat("only a turn that had begun", heldTurns.get(), lessThanOrEqualTo(1));
    }
}
