package hunt.execution;

import fault.kinds.FaultKind;
import fault.kinds.Trait;
import hunt.steps.Role;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import search.Dice;
import workload.LeanClients;
import workload.LeanClients.Mode;
import workload.LoadShape;

/** Places the few requests of a lean round where they say most about a fault (docs/reference/workloads.md). */
final class Placement {
    private static final int TICKS_PER_FAILOVER = 8;
    private static final int TICKS_PER_TRICKLE = 6;
    private static final int TICKS_PER_READ = 4;
    private static final long MAX_TICK_NANOS = Duration.ofMillis(150).toNanos();
    /** The ticks of a long wait are this fraction of its age apart. */
    private static final int BACKOFF_DIVISOR = 8;
    /** Writes go on without a known leader, since a status may be wrong. */
    private static final int TICKS_PER_BLIND_WRITE = 4;

    private static final int OTHER_NODE_PERCENT = 20;
    private static final int IN_FLIGHT_PERCENT = 60;
    private static final int NO_FURTHER_WRITE_PERCENT = 50;
    private static final int BURST_PERCENT = 15;
    private static final int BURST_WRITES = 24;
    private static final int RETURN_LATENCIES = 2;
    private static final int GROWTH_WRITES = 150;
    private static final int MAX_WRITES_AT_ONCE = 8;
    private static final long BURST_POLL_NANOS = Duration.ofMillis(1).toNanos();
    private static final long STATUS_NANOS = Duration.ofMillis(5).toNanos();

    private final ClusterControl cluster;
    private final Leadership leadership;
    private final LeanClients clients;
    private final LoadShape load;
    private final Dice seedsOfSteps;
    /** Whether a faulty leader gets requests. The repair of its diverged log can hide other damage. */
    private final boolean buildsBacklogs;

    private Dice dice;
    private Writes last = new Writes(0, 0);
    private long latencyNanos = Duration.ofMillis(2).toNanos();
    private long nextTickNanos = System.nanoTime();
    private long waitBeganNanos = System.nanoTime();
    private long wantedWrites;
    private int ticks;
    private int ticksOfWait;
    private int blindWrites;
    private int knownLeader;
    private Set<Integer> starting = Set.of();

    /** Writes that began together. */
    private final class Writes {
        final int node;
        final long beganNanos = System.nanoTime();
        final AtomicInteger pending;
        volatile boolean served;
        boolean followedUp;

        Writes(int node, int count) {
            this.node = node;
            pending = new AtomicInteger(count);
            served = count == 0;
            followedUp = count == 0;
        }

        void ended(boolean success) {
            if (success) served = true;
            if (pending.decrementAndGet() == 0) cluster.wakeup.signal();
        }

        boolean haveEnded() {
            return pending.get() == 0;
        }
    }

    Placement(ClusterControl cluster, LeanClients clients, LoadShape load, boolean buildsBacklogs, long seed) {
        this.cluster = cluster;
        this.clients = clients;
        this.load = load;
        leadership = cluster.leadership;
        knownLeader = leadership.leader();
        seedsOfSteps = new Dice(seed);
        nextStep();
        this.buildsBacklogs = buildsBacklogs;
    }

    /** Whether such a fault acts at once, so that the requests of that moment matter. */
    static boolean surrounds(FaultKind kind) {
        return Trait.DISABLES_NODE.or(Trait.PARTITIONS).test(kind)
                && !Trait.STRIKES_LATER.or(Trait.IN_BACKGROUND).test(kind);
    }

    /** Each step has its own draws, which stay the same if a shrink skips an earlier one. */
    void nextStep() {
        dice = new Dice(seedsOfSteps.random().split());
    }

    void begin() {
        leadership.pollOnRequest(true);
        if (load == LoadShape.GROWTH) burst(GROWTH_WRITES, TICKS_PER_FAILOVER * tickNanos());
        clients.enter(Mode.ASLEEP);
    }

    void end() {
        leadership.pollOnRequest(false);
        clients.enter(Mode.LIGHT);
    }

    /** Asks the nodes on whose status this role depends. */
    void beforeAiming(Role role) {
        if (!cluster.target.hasLeader() || cluster.silent) return;
        List<Integer> nodes = switch (role) {
            case SAME, PEER, PREVIOUS_LEADER -> List.of();
            case LEADER, FOLLOWER, FOLLOWERS, MINORITY -> List.of(leadership.leader());
            case LAGGING, WEAKEST_MAJORITY, ALL -> cluster.deployment.ids();
        };
        long since = System.nanoTime() - tickNanos() * (nodes.size() == 1 ? TICKS_PER_FAILOVER / 2 : 1);
        List<Integer> stale = healthy(nodes).stream()
                .filter(node -> !leadership.wasPolledSince(node, since))
                .toList();
        stale.forEach(leadership::request);
        pause(STATUS_NANOS, () -> stale.stream().allMatch(node -> leadership.wasPolledSince(node, since)));
    }

    /** Returns while writes are in flight, or just after their acknowledgement. */
    void beforeFault() {
        if (cluster.atEvent || !mayWrite() || !cluster.hasMajority() || !hasLeader()) return;
        if (load != LoadShape.LIGHT && dice.chance(BURST_PERCENT)) {
            burst(BURST_WRITES, tickNanos());
            return;
        }
        // a recent write serves as well
        if (System.nanoTime() - last.beganNanos < tickNanos() && dice.chance(NO_FURTHER_WRITE_PERCENT)) return;
        write(servingNode(), writesAtOnce());
        clients.wake(last.node);
        pause(dice.chance(IN_FLIGHT_PERCENT) ? dice.random().nextLong(latencyNanos + 1) : tickNanos(), last::haveEnded);
    }

    /** A leader that has just been cut off piles up entries that it cannot commit. */
    void afterFault(List<Integer> victims) {
        int leader = cluster.target.hasLeader() ? leadership.leader() : victims.getFirst();
        if (!buildsBacklogs || !mayWrite() || !victims.contains(leader) || !runs(leader)) return;
        for (int i = writesAtOnce(); i > 0; i--) clients.write(leader, _ -> {});
    }

    /** A follower behind a broken link forwards requests, whose answers are then late or lost. */
    void afterPartition(Set<Integer> victims) {
        List<Integer> followers = running(victims).stream()
                .filter(node -> node != leadership.leader() && !cluster.injector.silences(node))
                .toList();
        if (followers.isEmpty() || !cluster.target.hasLeader()) return;
        int node = dice.oneOf(followers);
        read(node);
        if (mayWrite()) clients.write(node, _ -> {});
    }

    /** A paused or isolated node meets requests before it has heard from its peers. */
    void beforeRecovery() {
        List<Integer> victims = running(cluster.injector.victims());
        if (victims.isEmpty()) return;
        List<Integer> claimants = victims.stream().filter(leadership::claims).toList();
        int node = dice.oneOf(claimants.isEmpty() ? victims : claimants);
        if (buildsBacklogs) {
            read(node);
            if (mayWrite() && leadership.claims(node)) clients.write(node, _ -> {});
            pause(dice.random().nextLong(latencyNanos + 1), () -> false);
        }
        if (leadership.claims(node) && node != leadership.leader()) requestAfterReturn(node);
    }

    /** A deposed leader gets requests while it learns of its successor. The undoing of its fault may block so long. */
    private void requestAfterReturn(int node) {
        if (cluster.silent) return;
        Duration delay = Duration.ofNanos(dice.random().nextLong(RETURN_LATENCIES * latencyNanos + 1));
        int writes = mayWrite() ? writesAtOnce() : 0;
        clients.after(delay, () -> {
            for (int i = 0; i < writes; i++) clients.write(node, _ -> {});
            clients.read(node);
        });
    }

    /** Sets the count of acknowledged writes at which {@link Demand#MANY_WRITES} aims. */
    void aimAtWrites(long count) {
        wantedWrites = count;
    }

    void waitBegins(Demand demand) {
        waitBeganNanos = System.nanoTime();
        ticksOfWait = 0;
        nextTickNanos =
                demand == Demand.TRICKLE ? Math.min(nextTickNanos, waitBeganNanos + tickNanos()) : waitBeganNanos;
    }

    /** The reads that follow an acknowledged write must arrive before the next step undoes the fault. */
    void waitEnds() {
        clients.enter(Mode.ASLEEP);
        if (followUp()) pause(latencyNanos, () -> false);
    }

    /** Sends the requests that are due in a wait. Returns the nanoseconds until the next ones. */
    long advance(Demand demand) {
        if (demand.needsWrites() && clients.nodes().isEmpty()) clients.enter(Mode.LIGHT);
        boolean hasNewLeader = knownLeader != leadership.leader();
        if (demand == Demand.MANY_WRITES && last.served && last.haveEnded()) {
            write(leaderOrAny(), Math.clamp(wantedWrites - cluster.coverage.requests.writes(), 1, MAX_WRITES_AT_ONCE));
            nextTickNanos = System.nanoTime() + tickNanos();
        }
        var _ = followUp();
        boolean wasMisdirected = last.haveEnded() && !last.served && last.node != knownLeader;
        if (System.nanoTime() - nextTickNanos >= 0) tick(demand);
        else if (hasNewLeader || (wasMisdirected && cluster.target.hasLeader() && hasLeader())) write(knownLeader, 1);
        return nextTickNanos - System.nanoTime();
    }

    private void tick(Demand demand) {
        long backoffNanos = (System.nanoTime() - waitBeganNanos) / BACKOFF_DIVISOR;
        int maxTicks = demand.needsWrites() ? TICKS_PER_FAILOVER / 2 : 2 * TICKS_PER_FAILOVER;
        nextTickNanos = System.nanoTime() + Math.clamp(backoffNanos, tickNanos(), maxTicks * tickNanos());
        boolean trickles = ++ticks % TICKS_PER_TRICKLE == 0;
        boolean isFirst = ++ticksOfWait == 1;
        List<Integer> healthy = healthy(cluster.deployment.ids());
        if ((cluster.silent && demand != Demand.LEADER) || healthy.isEmpty()) return;
        boolean isServed = hasLeader() && last.served && !cluster.silent;
        boolean seeksLeader = demand == Demand.LEADER || (demand.needsWrites() && ticks % 2 == 0) || trickles;
        if (!isServed && seeksLeader && !isFirst) leadership.requestNextOf(healthy);
        if ((demand == Demand.CATCH_UP && ticksOfWait % 2 == 1) || trickles)
            healthy(cluster.recoveries.behind()).forEach(leadership::request);
        if (demand.needsWrites() && !isServed && ticksOfWait % TICKS_PER_BLIND_WRITE == 0)
            write(healthy.get(blindWrites++ % healthy.size()), 1);
        else if (hasLeader() && (trickles || (demand.needsWrites() && ticksOfWait % 2 == 1))) write(servingNode(), 1);
        if (((demand.needsWrites() && isServed) || cluster.idle) && ticks % TICKS_PER_READ == 0)
            read(dice.oneOf(healthy));
    }

    /** Writes at restarted nodes. Reads the latest write at those that may lack it, and returns whether any do. */
    private boolean followUp() {
        Set<Integer> stillStarting = cluster.recoveries.starting();
        Set<Integer> suspects = new TreeSet<>(starting);
        suspects.removeAll(stillStarting);
        starting = stillStarting;
        if (mayWrite()) suspects.forEach(restarted -> clients.write(restarted, _ -> {}));
        if (knownLeader != leadership.leader()) {
            knownLeader = leadership.leader();
            suspects.add(knownLeader);
        }
        if (last.served && !last.followedUp) {
            last.followedUp = true;
            latencyNanos = Math.min(tickNanos(), System.nanoTime() - last.beganNanos);
            Set<Integer> others = new TreeSet<>(cluster.injector.victims());
            others.addAll(cluster.recoveries.behind());
            if (dice.chance(OTHER_NODE_PERCENT)) others.add(dice.oneOf(cluster.deployment.ids()));
            if (!buildsBacklogs) others.removeIf(node -> leadership.claims(node) && cluster.injector.silences(node));
            List<Integer> candidates = running(others);
            candidates.stream()
                    .filter(node -> node != last.node && leadership.claims(node))
                    .forEach(suspects::add);
            if (suspects.isEmpty() && !candidates.isEmpty()) suspects.add(dice.oneOf(candidates));
        }
        suspects.forEach(this::read);
        return !suspects.isEmpty();
    }

    /** The round's load runs for so many writes, and its last requests stay in flight. */
    private void burst(int writes, long limitNanos) {
        long wanted = cluster.coverage.requests.writes() + writes;
        long end = System.nanoTime() + limitNanos;
        clients.beginBurstAt(leaderOrAny());
        while (cluster.coverage.requests.writes() < wanted && System.nanoTime() - end < 0)
            cluster.wakeup.await(BURST_POLL_NANOS);
        clients.enter(Mode.ASLEEP);
    }

    private void write(int node, int count) {
        if (!mayWrite()) return;
        last = new Writes(node, count);
        for (int i = 0; i < count; i++) clients.write(node, last::ended);
    }

    private void read(int node) {
        if (cluster.silent) return;
        clients.read(node);
        clients.wake(node);
    }

    private int writesAtOnce() {
        return switch (clients.rhythm()) {
            case SPARSE -> 1;
            case STEADY -> dice.between(1, 2);
            case BURSTS -> dice.between(1, dice.between(1, MAX_WRITES_AT_ONCE));
        };
    }

    private int leaderOrAny() {
        return cluster.target.hasLeader() ? leadership.leader() : servingNode();
    }

    private int servingNode() {
        List<Integer> healthy = healthy(clients.nodes());
        boolean asksLeader =
                cluster.target.hasLeader() && healthy.contains(leadership.leader()) && !dice.chance(OTHER_NODE_PERCENT);
        return asksLeader || healthy.isEmpty() ? leadership.leader() : dice.oneOf(healthy);
    }

    /** A cluster without elections lacks none. */
    private boolean hasLeader() {
        return !cluster.target.hasLeader() || (cluster.hasLeader() && leadership.claims(leadership.leader()));
    }

    private boolean mayWrite() {
        return !cluster.idle && !cluster.silent;
    }

    private List<Integer> healthy(Collection<Integer> nodes) {
        Set<Integer> disabled = cluster.injector.disabled();
        return running(nodes).stream().filter(node -> !disabled.contains(node)).toList();
    }

    private List<Integer> running(Collection<Integer> nodes) {
        return nodes.stream().filter(this::runs).sorted().toList();
    }

    private boolean runs(int node) {
        return cluster.deployment.node(node).runs();
    }

    private long tickNanos() {
        long failoverNanos =
                Duration.ofMillis(cluster.coverage.pace.failoverMs()).toNanos();
        return Math.min(MAX_TICK_NANOS, failoverNanos / TICKS_PER_FAILOVER);
    }

    private void pause(long limitNanos, BooleanSupplier isOver) {
        if (cluster.atEvent) return;
        long end = System.nanoTime() + limitNanos;
        while (!isOver.getAsBoolean() && System.nanoTime() - end < 0) cluster.wakeup.await(end - System.nanoTime());
    }
}
