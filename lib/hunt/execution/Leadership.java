package hunt.execution;

import driver.Told;
import hunt.Target;
import hunt.steps.Role;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import kit.simulated.Simulator;

/** The last known leader and progress of each node. Without a leader, the nodes' order stands in for it. */
final class Leadership implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(60);
    private static final Duration URGENT_POLL = Duration.ofMillis(15);
    private static final Duration UNREQUESTED_POLL = Duration.ofSeconds(2);
    /** A status that is costly is asked for less often. */
    private static final int PAUSE_PER_ANSWER = 8;

    private final List<Integer> ids;
    private final Map<Integer, Long> applied = new HashMap<>();
    private final Map<Integer, OptionalInt> claims = new HashMap<>();
    private final Map<Integer, Long> answeredNanos = new ConcurrentHashMap<>();
    private final Map<Integer, Long> polledNanos = new ConcurrentHashMap<>();
    private final Map<Integer, Wakeup> requests = new HashMap<>();
    private final AtomicInteger changes;
    private final EventLog events;
    private int leader;
    private int previous;
    private int term = -1;
    private boolean known;
    private boolean advanced;
    private int turns;
    private volatile boolean onRequest;
    private volatile boolean urgent;
    private volatile boolean closed;

    Leadership(List<Integer> ids, AtomicInteger changes, EventLog events) {
        this.events = events;
        this.ids = ids;
        this.changes = changes;
        leader = ids.getFirst();
        previous = ids.getLast();
    }

    /** Polls each node in a thread of its own, since a paused one does not answer. */
    void follow(Target target, BooleanSupplier silent, Runnable onPolled) {
        // a switch between virtual threads needs no system call
        Thread.Builder threads =
                Simulator.isInside() ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
        ids.forEach(id -> requests.put(id, new Wakeup()));
        for (int id : ids) {
            ask(target, id);
            threads.name("status-" + id).start(() -> {
                while (!closed) {
                    long from = System.nanoTime();
                    if (urgent || !silent.getAsBoolean()) ask(target, id);
                    if (onRequest) onPolled.run();
                    requests.get(id).await(pauseNanos(System.nanoTime() - from));
                }
            });
        }
    }

    private long pauseNanos(long answerNanos) {
        if (onRequest) return UNREQUESTED_POLL.toNanos();
        long least = (urgent ? URGENT_POLL : POLL).toNanos();
        return Math.clamp(PAUSE_PER_ANSWER * answerNanos, least, 4 * least);
    }

    /** Whether nodes are hardly polled without a {@link #request}. */
    void pollOnRequest(boolean wanted) {
        onRequest = wanted;
    }

    void request(int id) {
        if (requests.containsKey(id)) requests.get(id).signal();
    }

    /** Polls these nodes in turn, one for each call. */
    void requestNextOf(List<Integer> nodes) {
        request(nodes.get(turns++ % nodes.size()));
    }

    /** Polls more often during a wait for a status, even in a silence. */
    boolean urgently(BooleanSupplier wait) {
        urgent = true;
        if (!onRequest) ids.forEach(this::request);
        try {
            return wait.getAsBoolean();
        } finally {
            urgent = false;
        }
    }

    /** Asks the last leader now, and all nodes if it no longer leads. Empty if no node has ever claimed to. */
    Optional<Integer> find(Target target) {
        ask(target, leader());
        if (!claims(leader())) ids.forEach(id -> ask(target, id));
        return knownLeader();
    }

    private synchronized Optional<Integer> knownLeader() {
        return known ? Optional.of(leader) : Optional.empty();
    }

    private void ask(Target target, int id) {
        try {
            long asked = System.nanoTime();
            Told told = target.status(id);
            update(id, told);
            events.answered(id, told);
            answeredNanos.put(id, asked);
            if (onRequest) told.leader().stream().filter(named -> named != id).forEach(this::confirm);
        } catch (Exception e) {
            update(id, Told.noLeader());
        }
        polledNanos.put(id, System.nanoTime());
    }

    /** Asks a node that another has named as the leader. Two nodes may name each other, hence the pause. */
    private void confirm(int named) {
        if ((named != leader() || !claims(named)) && !wasPolledSince(named, System.nanoTime() - URGENT_POLL.toNanos()))
            request(named);
    }

    /** Whether a poll has ended since then, with an answer or without. */
    boolean wasPolledSince(int id, long nanos) {
        return polledNanos.getOrDefault(id, nanos) - nanos > 0;
    }

    /** Whether it claimed to lead in its last answer. */
    synchronized boolean claims(int id) {
        return claims.containsKey(id);
    }

    synchronized void forgetClaim(int id) {
        claims.remove(id);
    }

    /** Whether a leader has reported its term. */
    synchronized boolean hasTerms() {
        return term >= 0;
    }

    /** A deposed leader may go on claiming, so only a new claim counts, and none of an older term. */
    synchronized void update(int id, Told told) {
        told.applied().ifPresent(count -> {
            advanced |= count > applied.getOrDefault(id, count);
            applied.put(id, count);
        });
        if (!told.leader().equals(OptionalInt.of(id))) {
            claims.remove(id);
            return;
        }
        boolean repeated = told.term().equals(claims.put(id, told.term()));
        if ((repeated && claims.containsKey(leader)) || told.term().orElse(term) < term) return;
        if (!known || leader != id || !repeated) events.leads(id, told.term());
        term = told.term().orElse(term);
        if (known && leader != id) {
            previous = leader;
            changes.incrementAndGet();
        }
        leader = id;
        known = true;
    }

    boolean hasAnsweredSince(int id, long nanos) {
        return answeredNanos.getOrDefault(id, nanos) - nanos > 0;
    }

    /** Whether the node has ever answered a status request. */
    boolean answers(int id) {
        return answeredNanos.containsKey(id);
    }

    synchronized Optional<Long> applied(int id) {
        return Optional.ofNullable(applied.get(id));
    }

    /** Whether any node has ever reported more progress than before. */
    synchronized boolean hasAdvanced() {
        return advanced;
    }

    synchronized int leader() {
        return leader;
    }

    /**
     * Looks up a role.
     *
     * @param faulty the nodes that have a fault now
     * @param last the nodes of the previous fault
     */
    synchronized List<Integer> resolve(Role role, Set<Integer> faulty, List<Integer> last) {
        List<Integer> weakestFirst = ids.stream()
                .sorted(Comparator.comparing((Integer id) -> id == leader)
                        .thenComparing(id -> applied.getOrDefault(id, 0L)))
                .toList();
        List<Integer> followers = weakestFirst.subList(0, Math.max(1, ids.size() - 1));
        return switch (role) {
            case LEADER -> List.of(leader);
            case PREVIOUS_LEADER -> List.of(previous);
            case FOLLOWER ->
                List.of(followers.reversed().stream()
                        .filter(id -> !faulty.contains(id))
                        .findFirst()
                        .orElse(followers.getLast()));
            case LAGGING -> List.of(followers.getFirst());
            case FOLLOWERS -> followers;
            case MINORITY -> weakestFirst.reversed().subList(0, Math.max(1, (ids.size() - 1) / 2));
            case WEAKEST_MAJORITY -> weakestFirst.subList(0, ids.size() / 2 + 1);
            case SAME -> last.isEmpty() ? List.of(leader) : last;
            case PEER -> resolve(last.contains(leader) ? Role.FOLLOWER : Role.LEADER, faulty, last);
            case ALL -> ids;
        };
    }

    @Override
    public void close() {
        closed = true;
        ids.forEach(this::request);
    }
}
