package common.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import kit.Patience;
import kit.Unchecked;

/** Members in this JVM, whose state is the list of the applied commands. Their messages are encoded and decoded. */
final class TestCluster implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Timing FAST = new Timing(300, 600, 30);

    /** The members that neither send nor receive. */
    final Set<String> isolated = ConcurrentHashMap.newKeySet();

    private final Map<String, Raft<Integer>> running = new ConcurrentHashMap<>();
    private final Map<String, Commands> machines = new ConcurrentHashMap<>();
    private final Path folder;
    private final int snapshotEntries;

    private record Commands(List<String> applied) implements StateMachine<Integer> {
        @Override
        public Integer apply(byte[] command) {
            applied.add(new String(command, UTF_8));
            return applied.size();
        }

        @Override
        public Encodable snapshot() {
            List<String> copy = List.copyOf(applied);
            return out -> {
                out.writeInt(copy.size());
                for (String command : copy) out.writeUTF(command);
            };
        }

        @Override
        public void restore(DataInputStream in) throws IOException {
            applied.clear();
            for (int left = in.readInt(); left > 0; left--) applied.add(in.readUTF());
        }
    }

    TestCluster(Path folder, int snapshotEntries) {
        this.folder = folder;
        this.snapshotEntries = snapshotEntries;
    }

    static Member member(String id) {
        return new Member(id, id, List.of());
    }

    /** Opens a member without starting its timer, so that it only answers. */
    Raft<Integer> open(String id) throws IOException {
        machines.put(id, new Commands(new CopyOnWriteArrayList<>()));
        var settings = new Settings(id, folder.resolve(id), FAST, snapshotEntries, true, _ -> {});
        running.put(id, new Raft<>(settings, machines.get(id), (to, request) -> send(id, to.id(), request)));
        return get(id);
    }

    Raft<Integer> start(String id) throws IOException {
        open(id).start();
        return get(id);
    }

    private Reply send(String from, String to, Request request) throws IOException {
        Raft<Integer> receiver = running.get(to);
        if (receiver == null || isolated.contains(from) || isolated.contains(to)) throw new IOException("no route");
        return Encodable.decode(
                receiver.handle(Encodable.decode(request.encode(), Request::read))
                        .encode(),
                Reply::read);
    }

    Raft<Integer> get(String id) {
        return running.get(id);
    }

    void stop(String id) {
        Unchecked.run(running.remove(id)::close);
    }

    /** The first founds a cluster, which the others join as learners. */
    void found(String first, String... learners) throws IOException {
        start(first).found(member(first));
        for (String id : learners) {
            start(id);
            get(first).reconfigure(now -> now.with(member(id)), LIMIT);
        }
    }

    /** Starts the voters a, b and c. Returns the leader. */
    String threeVoters() throws IOException {
        found("a", "b", "c");
        get("a").reconfigure(now -> now.withVoters(Set.of("a", "b", "c")), LIMIT);
        return leader();
    }

    /** Waits for a leader that is not isolated. */
    String leader() {
        return Patience.lastWhile(
                        Optional::isEmpty,
                        LIMIT,
                        () -> running.keySet().stream()
                                .filter(id -> !isolated.contains(id) && get(id).role() == Status.Role.LEADER)
                                .findAny())
                .orElseThrow();
    }

    List<String> others(String id) {
        return running.keySet().stream()
                .filter(other -> !other.equals(id))
                .sorted()
                .toList();
    }

    void write(String command) {
        get(leader()).propose(command.getBytes(UTF_8), LIMIT);
    }

    List<String> applied(String id) {
        return List.copyOf(machines.get(id).applied());
    }

    void awaitApplied(String id, List<String> commands) {
        assertThat(id, Patience.lastWhile(seen -> !seen.equals(commands), LIMIT, () -> applied(id)), is(commands));
    }

    static void await(String what, BooleanSupplier condition) {
        assertThat(what, Patience.lastWhile(holds -> !holds, LIMIT, condition::getAsBoolean), is(true));
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
