package systems.own;

import deploy.Deployment;
import deploy.NodeGroup;
import driver.LogServer;
import driver.LogServer.Client;
import driver.LogServer.Feature;
import driver.NotTaken;
import driver.Told;
import history.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import kit.Case;
import kit.DriverCopy;
import kit.Patience;
import kit.Processors;
import kit.Unchecked;
import links.Link;
import org.apache.commons.lang3.function.FailableFunction;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import systems.log.Capability;
import systems.log.ClusterConfig;
import systems.log.Driver;
import systems.log.LogAdmin;
import systems.log.LogListing;

/** A {@link LogServer} in the cases of replicated logs: what the collection does for every server. A partition of a topic is a log of its own. */
public final class OwnLog extends OwnNodes implements Driver {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    private static final Duration READ_TIME_PER_RECORD = Duration.ofMillis(2);
    /** A driver may need a request for each record, and an end offset is found by reading. */
    private static final int LONG_LOG_RECORDS = 16_000;

    private final LogServer server;
    private final Map<Integer, Clients<Client>> clients = new TreeMap<>();
    private final boolean cuttable;
    /** How many partitions they have. */
    private final Map<String, Integer> topics = new ConcurrentSkipListMap<>();
    /** The number of acknowledged records of each log. */
    private final Map<String, Long> lengths = new ConcurrentHashMap<>();

    /** By the file of {@code --driver}, once it has been checked. */
    public static OwnLog of(Case c, Deployment deployment, ClusterConfig config) {
        OwnServer<LogServer> own = OwnServer.of(c, c.options().driver().orElseThrow(), LogServer.class);
        DriverCheck.Trials trials = (on, ids, links) -> LogTrial.of(c, on, own, ids, links);
        boolean cuttable =
                takesOwnHosts(c, deployment, own, trials) || chooseNetwork(c, deployment, own, config.links(), trials);
        return new OwnLog(c, deployment, config, own, cuttable);
    }

    /** By a driver that needs no check. */
    public static OwnLog of(Case c, Deployment deployment, ClusterConfig config, DriverCopy shelf) {
        return new OwnLog(c, deployment, config, OwnServer.of(c, shelf.write(c.repository()), LogServer.class), true);
    }

    /** Prepares addresses, folders and command lines of all nodes; nothing is started. */
    OwnLog(Case c, Deployment deployment, ClusterConfig config, OwnServer<LogServer> own, boolean cuttable) {
        super(
                c,
                deployment.withLinks(config.links() && cuttable),
                NodeGroup.numbered(config.name(), config.ids()),
                own);
        this.cuttable = cuttable;
        server = own.server();
        for (int id : config.ids())
            clients.put(id, c.closeAtEnd(new Clients<>(c.trail(), () -> server.connect(place(id)), process(id))));
    }

    Set<Integer> ids() {
        return new TreeSet<>(deployment.ids());
    }

    <A> A ask(int id, FailableFunction<Client, A, Exception> question, Duration limit) throws NotTaken, IOException {
        return clients.get(id).ask(question, limit);
    }

    /** Returns its place. */
    long append(int id, String log, byte[] record, Duration limit) throws NotTaken, IOException {
        long place = clients.get(id)
                .ask("append of " + record.length + " bytes to " + log, client -> client.append(log, record), limit);
        lengths.merge(log, 1L, Long::sum);
        return place;
    }

    /** The time that a read from this place to the end gets on top of the limit of a request. */
    private Duration readTime(String log, long from) {
        return READ_TIME_PER_RECORD.multipliedBy(Math.max(0, lengths.getOrDefault(log, 0L) - from));
    }

    @Override
    public int longLogRecords() {
        return LONG_LOG_RECORDS;
    }

    /** Where a record stands that was acknowledged without its place; -1 where no node shows it now. @param from where it may stand at first */
    long placeOf(List<Integer> ids, String log, byte[] record, long from, Duration limit) {
        List<byte[]> later = Unchecked.orElse(List.of(), () -> askAny(ids, it -> rest(it, log, from, false), limit));
        return IntStream.range(0, later.size())
                .filter(i -> Arrays.equals(later.get(i), record))
                .mapToLong(i -> from + i)
                .findFirst()
                .orElse(Client.NO_PLACE);
    }

    /** Of the first of these nodes that answers. @throws IOException when none does in time */
    <A> A askAny(List<Integer> ids, FailableFunction<Client, A, Exception> question, Duration limit)
            throws IOException {
        return askAny(ids, question, limit, Duration.ZERO);
    }

    private <A> A askAny(
            List<Integer> ids, FailableFunction<Client, A, Exception> question, Duration limit, Duration readTime)
            throws IOException {
        long deadline = System.nanoTime() + Processors.stretched(limit).toNanos();
        String last = "no node was asked";
        for (int id : ids) {
            Duration left = Duration.ofNanos(deadline - System.nanoTime());
            if (!left.isPositive()) break;
            try {
                return ask(
                        id,
                        question,
                        Collections.min(List.of(left, limit, LIMIT)).plus(readTime));
            } catch (NotTaken | IOException e) {
                last = "node " + id + ": " + e.getMessage();
            }
        }
        throw new IOException(last);
    }

    /** The next records from this place on; a driver may return all at once. */
    List<byte[]> read(List<Integer> ids, String log, long from) throws IOException {
        return askAny(ids, client -> client.read(log, from), LIMIT, readTime(log, from));
    }

    /** All records from this place on. */
    static List<byte[]> rest(Client client, String log, long from, boolean locally) throws Exception {
        return readInto(new ArrayList<>(), client, log, from, locally);
    }

    /** Fills the empty list page by page, and returns it. */
    private static List<byte[]> readInto(List<byte[]> all, Client client, String log, long from, boolean locally)
            throws Exception {
        while (true) {
            List<byte[]> more =
                    locally ? client.readLocally(log, from + all.size()) : client.read(log, from + all.size());
            if (more.isEmpty()) return all;
            all.addAll(more);
        }
    }

    /**
     * @param known an end that was told before: where the record before it is gone, the log is counted anew
     * @param counted learns how far the count has come, so that a retry can begin there
     */
    long end(List<Integer> ids, String log, long known, Duration limit, LongConsumer counted) throws IOException {
        return askAny(
                ids,
                client -> {
                    long end = known > 0 && client.read(log, known - 1).isEmpty() ? 0 : known;
                    while (true) {
                        counted.accept(end);
                        int more = client.read(log, end).size();
                        if (more == 0) return end;
                        end += more;
                    }
                },
                limit,
                readTime(log, known));
    }

    void made(String topic, int partitions) {
        topics.put(topic, partitions);
    }

    int partitions(String topic) throws IOException {
        Integer count = topics.get(topic);
        if (count == null) throw new IOException(topic + " was not made");
        return count;
    }

    /** As this node tells; empty where it names none. */
    OptionalInt leader(int id, String log) throws IOException {
        try {
            return orOnlyNode(look(() -> server.leader(place(id), log)));
        } catch (Exception e) {
            throw new IOException("node " + id + " does not name the leader of " + log + ": " + e, e);
        }
    }

    @Override
    public LogListing listing(int id) throws IOException {
        if (!view(id).answered()) throw new IOException("node " + id + " does not answer");
        var leaders = new TreeMap<String, Integer>();
        for (var topic : topics.entrySet())
            for (int p = 0; p < topic.getValue(); p++)
                leaders.put(
                        topic.getKey() + "-" + p,
                        leader(id, topic.getKey() + "-" + p).orElse(-1));
        return new LogListing(ids(), leaders);
    }

    @Override
    public Told tell(int id) throws Exception {
        Told told = super.tell(id);
        return new Told(orOnlyNode(told.leader()), told.term(), told.applied());
    }

    @Override
    public Set<Capability> capabilities() {
        Set<Capability> all = EnumSet.noneOf(Capability.class);
        if (server.features().contains(Feature.LOCAL_READS) || isOneNode()) all.add(Capability.PER_NODE_READ);
        if (tellsTerms()) all.add(Capability.TERM_VISIBLE);
        if (cuttable) all.add(Capability.LINK_FAULTS);
        return all;
    }

    private List<Integer> at(Object bootstrap) {
        List<String> named = Arrays.asList(bootstrap.toString().split(","));
        return ids().stream().filter(id -> named.contains(address(id))).toList();
    }

    @Override
    public Link raftLink(int from, int to) {
        return busiest(from, to);
    }

    @Override
    public LogAdmin logAdmin(String bootstrap, Duration limit) {
        return new OwnLogAdmin(this, at(bootstrap), limit);
    }

    @Override
    public Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        return new OwnProducer(this, at(settings.get("bootstrap.servers")), Duration.ofMillis((int)
                settings.get("delivery.timeout.ms")));
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        return new OwnConsumer(this, at(settings.get("bootstrap.servers")));
    }

    @Override
    public List<Entry> replicaContent(int id, String topic, int partition) {
        return replicaContent(id, topic, partition, Patience.of(Duration.ZERO));
    }

    /** Where the driver cannot read it, what a client is given that asks this node. */
    @Override
    public List<Entry> replicaContent(int id, String topic, int partition, Patience retries) {
        List<byte[]> held = new ArrayList<>();
        while (!readOn(id, topic + "-" + partition, held) && !retries.isOver()) retries.pause(RETRY_PAUSE);
        return IntStream.range(0, held.size())
                .mapToObj(place -> Packed.of(held.get(place)).at(place))
                .toList();
    }

    /**
     * Adds the node's further records to the list, also those before a failed request. The last record of the list is read
     * again; if the node has lost or changed it, the list ends before it.
     *
     * @return false if a request failed
     */
    private boolean readOn(int id, String log, List<byte[]> held) {
        boolean locally = server.features().contains(Feature.LOCAL_READS);
        int from = Math.max(0, held.size() - 1);
        List<byte[]> receiving = Collections.synchronizedList(new ArrayList<>());
        Duration limit = LIMIT.multipliedBy(2).plus(readTime(log, from));
        boolean reachedEnd = true;
        try {
            ask(id, client -> readInto(receiving, client, log, from, locally), limit);
        } catch (NotTaken | IOException e) {
            reachedEnd = false;
        }
        List<byte[]> received = new ArrayList<>(receiving);
        if (received.isEmpty() && !reachedEnd) return false;
        if (!held.isEmpty()) {
            byte[] last = held.removeLast();
            if (received.isEmpty() || !Arrays.equals(last, received.getFirst())) return true;
        }
        held.addAll(received);
        return reachedEnd;
    }

    @Override
    public List<String> replicaBatches(int id, String topic, int partition) {
        return replicaContent(id, topic, partition).stream()
                .map(Entry::toString)
                .toList();
    }
}
