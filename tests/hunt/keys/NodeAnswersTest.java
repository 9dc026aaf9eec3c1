package hunt.keys;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.reflect.Reflection;
import deploy.Deployment;
import driver.KeyValueServer.Client;
import driver.Told;
import hunt.Hunt;
import hunt.Idle;
import hunt.MemoryCluster;
import hunt.Round;
import hunt.SimpleTarget;
import hunt.Target;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.text.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class NodeAnswersTest {
    private static final String LEADER = "answers of the leader";

    @TempDir
    private Path folder;

    /** Each node has all data and serves local reads. Some methods of some nodes fail after a while. */
    private record BadNodes(FlawedStore store, BiPredicate<Integer, String> failing, Duration after)
            implements KeyAccess {
        @Override
        public <A> A ask(int node, Request<A> request) throws Exception {
            Client sound = store.ask(node, client -> client);
            return request.send(Reflection.newProxy(Client.class, (_, method, arguments) -> {
                if (method.getName().equals("getVersioned")) throw new UnsupportedOperationException();
                if (failing.test(node, method.getName())) {
                    Thread.sleep(after);
                    throw new IOException("no result");
                }
                return forward(sound, method, arguments);
            }));
        }
    }

    /** Its leader answers only so many requests for its status. */
    private record Led(Deployment deployment, KeyWorkload keys, AtomicInteger leader, AtomicInteger statuses)
            implements Target {
        @Override
        public void run(Round round) throws Exception {
            keys.run(round);
        }

        @Override
        public boolean hasLeader() {
            return true;
        }

        @Override
        public Told status(int node) throws IOException {
            if (node == leader.get() && statuses.getAndDecrement() <= 0) throw new IOException("no status");
            return Told.leader(leader.get());
        }
    }

    /** Appends fail after the first few, until the heal. Node 3 applies the one after that only with the next write. */
    private static final class LaggingFollower implements KeyAccess {
        private final FlawedStore store = new FlawedStore("none");
        private final AtomicInteger appends = new AtomicInteger();
        private volatile boolean hasLagged;
        private volatile String unapplied = "";

        @Override
        public <A> A ask(int node, Request<A> request) throws Exception {
            Client sound = store.ask(node, client -> client);
            return request.send(Reflection.newProxy(Client.class, (_, method, arguments) -> {
                switch (method.getName()) {
                    case "getVersioned", "scanLocally" -> throw new UnsupportedOperationException();
                    case "append" -> beforeAppend((String) arguments[0]);
                    case "set" -> unapplied = "";
                    case "getLocally" -> {
                        if (node == 3 && unapplied.equals(arguments[0])) return Optional.empty();
                    }
                    default -> {}
                }
                return forward(sound, method, arguments);
            }));
        }

        private void beforeAppend(String key) throws IOException {
            if (key.contains("answer")) {
                unapplied = key;
                hasLagged = true;
            } else if (appends.incrementAndGet() > 10) {
                throw new IOException("no result");
            }
        }
    }

    private static Object forward(Client client, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(client, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private Result run(Set<String> failing, Duration after) {
        var store =
                new BadNodes(new FlawedStore("none"), (node, method) -> node == 3 && failing.contains(method), after);
        return run(store, "round operations=set", "wait 300");
    }

    private Result run(KeyAccess store, String... steps) {
        return run(store, (cluster, keys) -> SimpleTarget.of(cluster, keys::run), steps);
    }

    private Result run(KeyAccess store, BiFunction<Deployment, KeyWorkload, Target> target, String... steps) {
        return TestCase.run(
                folder,
                List.of("--time-scale", "0.1", "--seed", "1"),
                Idle.replaying(
                        c -> Hunt.run(c, _ -> {
                            Deployment cluster = MemoryCluster.start(c, 3);
                            return target.apply(cluster, new KeyWorkload(c, cluster, List.of(1, 2, 3), store));
                        }),
                        steps));
    }

    @ParameterizedTest
    @CsvSource({"set, a write", "get, a read"})
    void aNodeThatLetsRequestsHangFails(String method, String request) {
        List<Result.CheckResult> failed =
                run(Set.of(method), Duration.ofSeconds(3)).checksWith(Verdict.FAIL);
        assertThat(failed.stream().map(Result.CheckResult::id).toList(), contains("999/cluster.answers-in-time"));
        assertThat(failed.toString(), containsString("node 3 answers " + request));
    }

    @ParameterizedTest
    @CsvSource({"1, 1000000, false", "3, 1000000, true", "3, 1, true"})
    void onlyAFollowerMayRefuseWrites(int leader, int statuses, boolean fails) {
        var store = new BadNodes(
                new FlawedStore("none"), (node, method) -> node == 3 && method.equals("set"), Duration.ZERO);
        Result result = run(
                store,
                (cluster, keys) -> new Led(cluster, keys, new AtomicInteger(leader), new AtomicInteger(statuses)),
                "round operations=set",
                "wait 300");
        assertThat(result.verdict(), is(fails ? Verdict.FAIL : Verdict.PASS));
        assertThat(result.checksWith(Verdict.FAIL).toString().contains("the leader serves a write"), is(fails));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1000000, 2"})
    void theSummarySaysWhetherALeaderWasChecked(int statuses, int answers) throws IOException {
        Result result = run(
                new BadNodes(new FlawedStore("none"), (_, _) -> false, Duration.ZERO),
                (cluster, keys) -> new Led(cluster, keys, new AtomicInteger(1), new AtomicInteger(statuses)),
                "round operations=set",
                "wait 300");
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(checked().path(LEADER).asInt(-1), is(answers));
    }

    private JsonNode checked() throws IOException {
        return Json.MAPPER
                .readTree(folder.resolve("999_test/hunt.json").toFile())
                .findValue("checked");
    }

    @Test
    void leadersMayNotResignInPlaceOfServing() {
        var leader = new AtomicInteger(3);
        var store = new BadNodes(
                new FlawedStore("none"),
                (node, method) -> method.equals("set") && leader.compareAndSet(node, node == 3 ? 2 : 3),
                Duration.ZERO);
        Result result = run(
                store,
                (cluster, keys) -> new Led(cluster, keys, leader, new AtomicInteger(Integer.MAX_VALUE)),
                "round operations=set",
                "wait 300");
        assertThat(result.checksWith(Verdict.FAIL).toString(), containsString("the leader serves a write"));
    }

    @Test
    void aKindOfWriteThatBeginsToHangFails() {
        var appends = new AtomicInteger();
        var store = new BadNodes(
                new FlawedStore("none"),
                (_, method) -> method.equals("append") && appends.incrementAndGet() > 10,
                Duration.ofSeconds(3));
        Result result = run(store, "round operations=set,append", "wait 2000");
        assertThat(result.checksWith(Verdict.FAIL).toString(), containsString("answers the operation append"));
    }

    @Test
    void aFollowerMayLagBehindARepeatedWrite() {
        var store = new LaggingFollower();
        Result result = run(store, "round operations=set,append", "wait 2000");
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(store.hasLagged, is(true));
    }

    @Test
    void aFollowerMayFailRequestsAtOnce() {
        Result result = run(Set.of("set", "get"), Duration.ZERO);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void theSummaryOfAStoreWithoutALeaderDoesNotMissOne() throws IOException {
        Result result = run(Set.of(), Duration.ZERO);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(checked().has(LEADER), is(false));
    }
}
