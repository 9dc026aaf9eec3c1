package systems.log;

import driver.NotTaken;
import history.Append;
import history.Appends;
import history.linear.Outcome;
import hunt.Round;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kit.Case;
import org.apache.kafka.common.errors.TimeoutException;
import org.hamcrest.CustomTypeSafeMatcher;
import org.hamcrest.Description;
import org.hamcrest.Matcher;
import search.Dice;
import workload.Caller;
import workload.ClientGroup;
import workload.Connector;
import workload.Event;
import workload.LoadShape;
import workload.Op;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/** Producers append, and a reader follows. The log's rules are checked over all rounds of the cluster. */
final class AppendWorkload implements Workload {
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(5);
    private static final int REST_MS_PER_RECORD = 20;
    private static final int READER_REST_MS = 250;
    private static final int SATURATING_PRODUCERS = 12;
    private static final int SMALL_BYTES = 20;
    private static final int LARGE_ONE_IN = 30;
    private static final int LARGE_ONE_IN_AT_FULL_SPEED = 300;
    /** A reader that gets fewer records is near the end. */
    private static final int FEW_RECORDS = 50;

    private final LogRound log;
    private final Round round;
    private final Clients clients;
    private final int burst;
    private final int largeBytes;

    /** A record to send. Its bytes follow from the seed, so that the history need not hold them. */
    record Draft(int partition, int bytes, long seed) {
        byte[] value() {
            byte[] value = new byte[bytes];
            new SplittableRandom(seed).nextBytes(value);
            return value;
        }
    }

    /** Sends all its records before it waits for the first. Each has an outcome of its own. */
    record Burst(Topic topic, List<Draft> drafts) implements Op.Write<LogProducer, List<Append>> {
        @Override
        public List<Append> send(LogProducer producer) throws ExecutionException, InterruptedException {
            List<Future<Append>> posted = new ArrayList<>();
            for (Draft draft : drafts) {
                CompletableFuture<Append> next = producer.post(topic, draft.partition, null, draft.value(), List.of());
                posted.add(next);
                if (next.isDone() && !next.get().acked()) break; // without metadata, each further one would block
            }
            List<Append> appends = new ArrayList<>();
            for (Future<Append> append : posted) appends.add(append.get());
            return appends;
        }

        @Override
        public Outcome outcomeOf(List<Append> appends) {
            if (appends.stream().anyMatch(append -> append.outcome() == Append.Outcome.UNKNOWN)) return Outcome.UNKNOWN;
            return appends.stream().anyMatch(Append::acked) ? Outcome.OK : Outcome.REJECTED;
        }

        @Override
        public String operation() {
            return "append";
        }

        @Override
        public Object arguments() {
            return drafts;
        }
    }

    /** Returns the number of new records. The reader puts them into the cluster's history. */
    record Fetch() implements Op.Read<LogReader, Integer> {
        @Override
        public Integer send(LogReader reader) {
            return reader.fetch();
        }
    }

    record EndOffset() implements Op.Read<LogReader, Long> {
        @Override
        public Long send(LogReader reader) throws NotTaken {
            try {
                return reader.endOffset();
            } catch (TimeoutException e) {
                throw new NotTaken(e.getMessage()); // the reader keeps its position
            }
        }
    }

    AppendWorkload(LogRound log, Clients clients) {
        this.log = log;
        this.clients = clients;
        round = log.round();
        burst = round.choices().choose("burst", 1, 1, 20);
        largeBytes = round.choices().choose("large-values", 0, 0, 50_000);
    }

    @Override
    public void prepare(WorkloadRunner runner) {
        Appends appends = log.appends();
        appends.keepLastSights();
        round.savesHistory(
                "appends.txt",
                file -> Files.write(
                        file,
                        Stream.concat(appends.all().stream(), appends.sights().stream())
                                .map(Object::toString)
                                .toList()));
    }

    @Override
    public List<ClientGroup<?>> clients() {
        // a round may fill half of the room that is left
        int limit = (log.appends().count() + log.driver().longLogRecords()) / 2;
        BooleanSupplier isFull = () -> log.appends().count() >= limit;
        Connector<LogProducer> producers = LogRound.retrying(node -> clients.producerFrom(node, DELIVERY_TIMEOUT));
        Connector<LogReader> readers = LogRound.retrying(_ -> clients.follower(log.topic()));
        return List.of(
                ClientGroup.writers("producer", producers, log.nodes(), this::append)
                        .restingMs(REST_MS_PER_RECORD * burst)
                        .saturatedBy(SATURATING_PRODUCERS)
                        .lightWhen(isFull),
                ClientGroup.consumers("reader", readers, log.nodes(), AppendWorkload::follow)
                        .count(1)
                        .restingMs(READER_REST_MS)
                        .lightWhen(isFull));
    }

    private void append(Caller<LogProducer> caller) {
        List<Draft> drafts =
                Stream.generate(() -> draft(caller.dice())).limit(burst).toList();
        Event<Burst, List<Append>> sent = caller.send(new Burst(log.topic(), drafts));
        if (sent.result() == null) return;
        // steps that await writes count records, and the runner has counted one
        sent.result().stream()
                .skip(1)
                .forEach(append -> round.count(sent.op().operation(), true, sent.callNanos(), append.acked()));
    }

    private Draft draft(Dice dice) {
        Topic topic = log.topic();
        int partition = round.load() == LoadShape.HOT_KEY ? topic.first() : dice.oneOf(topic.numbers());
        boolean large =
                dice.between(1, round.load() == LoadShape.LIGHT ? LARGE_ONE_IN : LARGE_ONE_IN_AT_FULL_SPEED) == 1;
        return new Draft(
                partition, 1 + (large ? largeBytes : SMALL_BYTES), dice.random().nextLong());
    }

    /** Some drivers find the end by reading up to it, so a reader that lags does not ask for it. */
    private static void follow(Caller<LogReader> caller) {
        Event<Fetch, Integer> fetched = caller.send(new Fetch());
        if (fetched.ok() && fetched.result() < FEW_RECORDS) caller.send(new EndOffset());
    }

    @Override
    public void afterFaults() {
        LogCluster cluster = log.cluster();
        round.damagedNodes().stream()
                .map(cluster::node)
                .filter(node -> !node.isAlive())
                .forEach(node -> node.process().discard());
        LogProducer producer = cluster.producer(DELIVERY_TIMEOUT);
        for (int partition : log.topic().numbers())
            cluster.c.requireWithin(
                    cluster.bounds().quorumBack(),
                    "cluster.acks-in-time",
                    () -> producer.settle(producer.post(log.topic(), partition)).acked(),
                    acknowledgedBy(partition));
    }

    private static Matcher<Boolean> acknowledgedBy(int partition) {
        return new CustomTypeSafeMatcher<>("a record is acknowledged after the faults") {
            @Override
            protected boolean matchesSafely(Boolean acknowledged) {
                return acknowledged;
            }

            @Override
            protected void describeMismatchSafely(Boolean acknowledged, Description got) {
                got.appendText("partition " + partition + " acknowledges no record after the faults");
            }
        };
    }

    /** The rules compare all answers with a final read, which needs a cluster that serves. */
    @Override
    public void check(Case c, OpHistory history) {
        clients.close();
        if (!history.isComplete()) return;
        log.cluster().judgeHistory();
        round.checked("log records", log.appends().count());
    }
}
