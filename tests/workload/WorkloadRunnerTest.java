package workload;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import cluster.Cluster;
import cluster.Wait;
import cluster.Wait.Seen;
import driver.NotTaken;
import driver.Refused;
import history.linear.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Result;
import kit.SetupError;
import kit.TestCase;
import kit.Verdict;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadRunnerTest {
    private static final List<Integer> NODES = List.of(1, 2);

    @TempDir
    private Path folder;

    private final AtomicInteger opened = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final Connector<AutoCloseable> counting = _ -> {
        opened.incrementAndGet();
        return closed::incrementAndGet;
    };
    private final Control control = new Control();

    private static final class Control implements LoadControl {
        volatile LoadShape load = LoadShape.LIGHT;
        volatile boolean idle;
        volatile boolean silent;

        @Override
        public LoadShape load() {
            return load;
        }

        @Override
        public boolean isIdle() {
            return idle;
        }

        @Override
        public boolean isSilent() {
            return silent;
        }
    }

    record PutValue(String reply) implements Op.Write<Object, String> {
        @Override
        public String send(Object connection) throws Exception {
            return switch (reply) {
                case "not-taken" -> throw new NotTaken("no leader");
                case "refused" -> throw new Refused("too large");
                case "reset" -> throw new IOException("reset");
                case "bug" -> throw new ArithmeticException("in the client");
                default -> reply;
            };
        }
    }

    record ReadByte() implements Op.Read<Socket, Integer> {
        @Override
        public Integer send(Socket socket) throws IOException {
            return socket.getInputStream().read();
        }
    }

    private interface Body {
        void run(WorkloadRunner runner) throws Exception;
    }

    private void run(Body body, String... flags) {
        Result result = TestCase.run(folder, List.of(flags), c -> {
            try (var runner = new WorkloadRunner(c, control, 1)) {
                body.run(runner);
            }
            Wait.until(
                    "all is closed",
                    Duration.ofSeconds(20),
                    () -> {},
                    () -> Seen.when(closed.get() >= opened.get(), ""));
            c.check("connections.are-closed-once", closed.get(), is(opened.get()));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    private static <C> Generator<C> sending(String reply) {
        return caller -> caller.send(new PutValue(reply));
    }

    private static Set<String> clients(WorkloadRunner runner) {
        return runner.history().events().stream().map(Event::client).collect(Collectors.toSet());
    }

    private static void await(BooleanSupplier condition) {
        Wait.until(
                "the clients get there",
                Duration.ofSeconds(30),
                () -> {},
                () -> Seen.when(condition.getAsBoolean(), ""));
    }

    @Test
    void leanClientsSendOnlyWhatIsPlacedUntilTheHeal() {
        run(runner -> {
            var lean = LeanClients.of(runner);
            lean.enter(LeanClients.Mode.ASLEEP);
            runner.start(
                    ClientGroup.writers("w", counting, NODES, sending("done")).overlapping(Rhythm.STEADY));
            var served = new CompletableFuture<Boolean>();
            lean.write(2, served::complete);
            assertThat(served.get(), is(true));
            assertThat(runner.history().events(), hasSize(1));

            lean.beginBurstAt(2);
            await(() -> runner.history().events().size() > 5);
            assertThat(clients(runner), contains("w2"));

            runner.lightenLoad();
            await(() -> clients(runner).contains("w1"));
        });
    }

    @ParameterizedTest
    @CsvSource({"done, OK, 1", "not-taken, REJECTED, 1", "refused, REJECTED, 1", "reset, UNKNOWN, 2"})
    void onlyAnUnknownOutcomeCostsTheConnection(String reply, Outcome outcome, int connections) {
        run(runner -> {
            runner.runOnce(ClientGroup.background("c", counting, NODES, caller -> {
                caller.send(new PutValue(reply));
                caller.send(new PutValue("done"));
            }));
            assertThat(runner.history().events().stream().map(Event::outcome).toList(), contains(outcome, Outcome.OK));
        });
        assertThat(opened.get(), is(connections));
    }

    /** Jedis flushes when it is closed, and throws an unchecked exception if its server has died. */
    @Test
    void aBrokenConnectionMayFailToClose() {
        Connector<AutoCloseable> failing = _ -> {
            opened.incrementAndGet();
            return () -> {
                closed.incrementAndGet();
                throw new IllegalStateException("broken pipe");
            };
        };
        run(runner -> {
            runner.send(failing, 1, new PutValue("reset"));
            await(() -> closed.get() == 1);
            runner.sleep(Duration.ofMillis(200));
            runner.requireWorking();
        });
    }

    @Test
    void anOperationWithoutAConnectionIsRejected() {
        Connector<Object> refusing = _ -> {
            throw new IOException("down");
        };
        run(runner -> assertThat(runner.send(refusing, 1, new PutValue("done")).outcome(), is(Outcome.REJECTED)));
    }

    @Test
    void aBlockedOperationEndsByTheScaledTimeout() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
            Connector<Socket> connector = new Connector<>() {
                @Override
                public Socket connect(int node) {
                    return socket;
                }

                @Override
                public Duration timeout() {
                    return Duration.ofMillis(100);
                }
            };
            run(
                    runner -> {
                        Event<ReadByte, Integer> read = runner.send(connector, 1, new ReadByte());
                        assertThat(read.outcome(), is(Outcome.UNKNOWN));
                        assertThat(read.error(), startsWith("no answer within"));
                        assertThat(read.returnNanos() - read.callNanos(), greaterThan(600_000_000L));
                    },
                    "--time-scale",
                    "6");
        }
    }

    @Test
    void silenceHoldsAllClientsAndIdleTheWriters() {
        control.silent = true;
        control.idle = true;
        run(runner -> {
            runner.start(ClientGroup.writers("w", counting, List.of(1), sending("done")));
            runner.start(ClientGroup.readers("r", counting, List.of(1), sending("done")));
            Thread.sleep(100);
            assertThat(clients(runner), empty());
            control.silent = false;
            await(() -> runner.history().events().size() > 10);
            assertThat(clients(runner), contains("r1"));
            control.idle = false;
            await(() -> clients(runner).contains("w1"));
        });
    }

    @Test
    void growthHasManyWritersAndNoConsumerUntilTheHeal() {
        control.load = LoadShape.GROWTH;
        run(runner -> {
            Generator<AutoCloseable> slow = caller -> {
                caller.send(new PutValue("done"));
                caller.hold(5);
            };
            runner.start(ClientGroup.consumers("c", counting, List.of(1), slow));
            runner.start(ClientGroup.writers("w", counting, NODES, slow).saturatedBy(8));
            await(() -> clients(runner).size() >= 8);
            assertThat(clients(runner), everyItem(startsWith("w")));
            runner.awaitRecovery(Duration.ofSeconds(30), new Cluster(List.of()));
            assertThat(clients(runner), hasSize(9));
        });
    }

    @Test
    void aFullHistoryEndsTheSaturation() {
        control.load = LoadShape.SATURATED;
        run(runner -> {
            runner.start(ClientGroup.writers("w", counting, NODES, sending("done"))
                    .count(0)
                    .saturatedBy(4));
            await(() -> opened.get() > 0 && closed.get() == opened.get());
            int beyond = runner.history().events().size() - Recorder.MAX_EVENTS_AT_FULL_SPEED;
            assertThat(Math.abs(beyond), lessThan(5));
        });
    }

    @Test
    void overlappingTurnsDoNotWaitForEachOther() {
        run(runner -> {
            Generator<AutoCloseable> hanging = caller -> {
                caller.send(new PutValue("done"));
                caller.hold(600_000);
            };
            runner.start(ClientGroup.writers("w", counting, List.of(1), hanging).overlapping(Rhythm.STEADY));
            await(() -> opened.get() >= 3);
            assertThat(closed.get(), is(0));
        });
    }

    @ParameterizedTest
    @CsvSource({"reset, a write is acknowledged after the faults", "bug, the clients 'bad' never succeeded"})
    void eachGroupMustSucceedAfterTheHeal(String reply, String message) {
        run(runner -> {
            runner.start(ClientGroup.writers("bad", counting, NODES, sending(reply)));
            runner.start(ClientGroup.writers("good", counting, NODES, sending("done")));
            await(() -> closed.get() > 2);
            var late = assertThrows(
                    SetupError.class, () -> runner.awaitRecovery(Duration.ofMillis(200), new Cluster(List.of())));
            assertThat(late.getMessage(), containsString(message));
        });
    }

    @Test
    void aStallQuotesEachDistinctErrorSinceTheHeal() {
        run(runner -> {
            var turns = new AtomicInteger();
            List<String> replyOfNode = List.of("reset", "not-taken", "refused", "not-taken");
            runner.start(ClientGroup.writers("w", counting, List.of(1, 2, 3, 4), caller -> {
                        int firstNode = turns.getAndIncrement() == 0 ? 1 : 2;
                        for (int node = firstNode; node <= replyOfNode.size(); node++) {
                            caller.moveTo(node);
                            caller.send(new PutValue(replyOfNode.get(node - 1)));
                        }
                    })
                    .count(1));
            await(() -> turns.get() > 1);
            String message = assertThrows(
                            SetupError.class, () -> runner.awaitRecovery(Duration.ofSeconds(1), new Cluster(List.of())))
                    .getMessage();
            List<Integer> mentions = Stream.of("reset", "no leader", "too large")
                    .map(error -> StringUtils.countMatches(message, error))
                    .toList();
            assertThat(message, mentions, is(List.of(0, 1, 1)));
        });
    }

    @Test
    void anExceptionOfAGeneratorStopsAllClients() {
        run(runner -> {
            runner.start(ClientGroup.writers("w", counting, NODES, _ -> {
                throw new IllegalStateException("in the generator");
            }));
            await(runner::isStopped);
            assertThrows(IllegalStateException.class, runner::stop);
        });
    }

    @Test
    void theHistoryFileHasEachOutcomeAndANewProcessAfterAnUnknownOne() throws IOException {
        Path file = folder.resolve("operations.jsonl");
        run(runner -> {
            for (String reply : List.of("refused", "reset", "done")) runner.send(counting, 2, new PutValue(reply));
            runner.history().write(file);
        });
        List<String> lines = Files.readAllLines(file).stream()
                .map(line -> line.replace("\"", "").replaceFirst(",(error|time):.*", ""))
                .toList();
        assertThat(
                lines,
                contains(
                        "{process:0,type:invoke,f:put-value,value:{reply:refused}",
                        "{process:0,type:fail,f:put-value,value:null",
                        "{process:0,type:invoke,f:put-value,value:{reply:reset}",
                        "{process:0,type:info,f:put-value,value:null",
                        "{process:1,type:invoke,f:put-value,value:{reply:done}",
                        "{process:1,type:ok,f:put-value,value:done"));
    }
}
