package hunt;

import deploy.Deployment;
import fault.BreakableNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kit.Case;
import kit.Inconclusive;
import kit.NoWitness;
import kit.SetupError;
import kit.Together;
import kit.Unchecked;
import kit.WaitObserver;
import kit.text.Causes;
import nemesis.kinds.FaultKind;
import nemesis.kinds.FaultKinds;
import search.ScheduleStep;

/** Interprets steps on one cluster. It waits for recovery only where a step says so, and at the end of a round. */
final class StepRunner implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(4);
    private static final Duration EMBEDDED_POLL = Duration.ofMillis(1);
    private static final Duration START_AFTER_DAMAGE = Duration.ofSeconds(10);
    private static final Duration LONGEST_ACTION = Duration.ofSeconds(10);
    private static final Duration FIRST_REQUEST = Duration.ofSeconds(3);
    private static final Duration SLOW_START = Duration.ofMillis(700);

    /** The time that a crash point needs to be reached and to end its process. */
    private static final int CRASH_POINT_MS = 70;
    /** The time that a failpoint needs to be drawn, reached and held. */
    private static final long FAILPOINT_MS = 1000;
    /** In failover times. */
    private static final int LONGEST_AWAIT = 3;

    private final Case c;
    private final Target target;
    private final Deployment deployment;
    private final Coverage coverage;
    private final Leadership leadership;
    private final Injector injector;
    private final DownLimit downLimit;
    private final Watchdog watchdog;
    private final ExecutorService background =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    private final Map<String, Future<?>> actions = new HashMap<>();
    private List<Integer> lastAimed = List.of();
    private volatile boolean idle;
    private volatile boolean silent;
    private volatile boolean healing;
    private volatile OptionalLong healedNanos = OptionalLong.empty();
    private BooleanSupplier skipping = () -> false;
    private boolean servedJustNow;
    /** Whether the last step began an outage whose length is a failover time. */
    private boolean outageBegan;

    StepRunner(Case c, Target target, Coverage coverage, Watchdog watchdog) {
        this.watchdog = watchdog;
        this.c = c;
        this.target = target;
        this.coverage = coverage;
        deployment = target.deployment();
        injector = new Injector(c, deployment, coverage);
        downLimit = new DownLimit(deployment, c.options().timeScale());
        leadership = new Leadership(deployment.ids(), coverage.leaderChanges);
        if (target.hasLeader()) leadership.follow(target, this::isSilent);
    }

    void run(List<TakenStep> steps, BooleanSupplier skipsRest) {
        skipping = skipsRest;
        try {
            awaitFirstRequest();
            awaitWrite();
            for (TakenStep step : steps) {
                if (skipping.getAsBoolean()) break;
                c.trail().note("hunt: " + step.step());
                if (target.isEmbedded())
                    useAgents(CrashLoop.needsAgent(steps.subList(steps.indexOf(step), steps.size())));
                take(step);
            }
            skipping = () -> false;
            useAgents(true);
            healing = true;
            watchdog.enter("the heal", Duration.ZERO);
            injector.undoAll();
            silent = false;
            awaitActions();
            healedNanos = OptionalLong.of(System.nanoTime());
            deployment.ids().forEach(this::awaitReady);
            awaitCopies();
            watchdog.enter("the end of the round", Duration.ZERO);
        } catch (NoWitness e) {
            requireAlive(); // a fault cannot be injected into a node that has crashed
            throw e;
        } finally {
            healing = false;
            releaseClients();
            healedNanos = OptionalLong.empty();
        }
    }

    private void useAgents(boolean wanted) {
        deployment.nodes().forEach(node -> node.process().probe().ifPresent(probe -> probe.useAgent(wanted)));
    }

    void take(TakenStep taken) {
        ScheduleStep step = taken.step();
        watchdog.enter("the step '" + step + "'", Duration.ofMillis(step.isWait() ? step.number(0) : 0));
        requireAlive();
        Set<Integer> disabledBefore = injector.disabled();
        switch (step.name()) {
            case "wait" -> await(step.number(0), () -> false);
            case "await" -> {
                if (step.arguments().contains("write")) awaitWrite();
                else if (step.arguments().contains("writes"))
                    awaitWrites(Integer.parseInt(step.arguments().getFirst()));
                else if (step.arguments().contains("actions")) await(longestAwaitMs(), this::actionsAreDone);
                else if (step.arguments().contains("failpoint"))
                    await(FAILPOINT_MS + failoverMs(), injector::failpointsAreReached);
                else if (step.arguments().contains("crash"))
                    await(coverage.pace.measuredMs() * 3 / 2 + CRASH_POINT_MS, this::anyNodeIsDown);
                else await(longestAwaitMs(), this::hasLeader);
            }
            case "idle" -> idle = true;
            case "silence" -> silent = true;
            case "recover" -> recover(String.join(" ", step.arguments()));
            default -> {
                Optional<FaultKind> kind = FaultKinds.find(step.name());
                if (kind.isPresent()) inject(kind.get(), taken);
                else if (target.actions().containsKey(step.name())) perform(taken);
                else injector.undoBy(step);
            }
        }
        outageBegan = beganOutage(step, disabledBefore);
    }

    /** Without elections, a restart stands in for a failover. A leader that is stopped may hand over. */
    private boolean beganOutage(ScheduleStep step, Set<Integer> disabledBefore) {
        // an election may begin during a hold, so only the calibration counts, which has almost none
        if (step.arguments().contains("failpoint") && coverage.pace.isMeasured()) return false;
        if (!target.hasLeader() || deployment.ids().size() < 3)
            return (target.isEmbedded() || !coverage.pace.isMeasured())
                    && !disabledBefore.isEmpty()
                    && injector.isHealed();
        return disabledBefore.isEmpty()
                && injector.disabled().equals(Set.of(leadership.leader()))
                && !step.name().equals("stop");
    }

    private void recover(String which) {
        switch (which) {
            case "" -> injector.undoAll();
            case "oldest", "newest" -> injector.undoBatch(which.equals("oldest"));
            default -> injector.undoOn(resolve(which));
        }
    }

    private List<Integer> resolve(String word) {
        if (servedJustNow && target.hasLeader()) await(failoverMs() / 4, this::hasLeader); // the polls may lag
        servedJustNow = false;
        return Role.find(word)
                .map(role -> leadership.resolve(role, injector.disabled(), lastAimed))
                .orElseGet(() -> List.of(Integer.valueOf(word)));
    }

    /** Those of the nodes that the fault model lets go down. A healed cluster first gets the time to restore its copies. */
    private List<Integer> admit(List<Integer> nodes) {
        if (!downLimit.fits(nodes) && injector.isHealed() && actionsAreDone()) awaitCopies();
        return downLimit.admit(nodes);
    }

    void awaitCopies() {
        if (!downLimit.isDegraded() || !injector.damaged().isEmpty()) return;
        watchdog.enter(
                "the restoring of copies", deployment.faultModel().redundancy().restoreTime());
        deployment.ids().forEach(this::awaitReady);
        awaitWrite();
        downLimit.awaitCopies();
    }

    private void inject(FaultKind kind, TakenStep taken) {
        List<String> words = taken.step().arguments();
        boolean group = kind.aim() == FaultKind.Aim.GROUP;
        List<Integer> aimed = words.stream()
                .limit(group ? words.size() : 1)
                .flatMap(word -> resolve(word).stream())
                .distinct()
                .toList();
        List<Integer> nodes = DownLimit.counts(kind) ? admit(aimed) : aimed;
        if (nodes.isEmpty()) return;
        List<ScheduleStep> steps = new ArrayList<>();
        if (group && nodes.size() < deployment.ids().size()) {
            steps.add(new ScheduleStep(
                    kind.name(), nodes.stream().map(String::valueOf).toList()));
        } else if (kind.aim() == FaultKind.Aim.PAIR) {
            for (int from : nodes)
                for (int to : resolve(words.getLast())) steps.add(ScheduleStep.of(kind.name(), from, to));
        } else {
            List<String> rest = group ? List.of() : words.subList(1, words.size());
            for (int node : nodes)
                steps.add(new ScheduleStep(
                        kind.name(),
                        Stream.concat(Stream.of("" + node), rest.stream()).toList()));
        }
        lastAimed = nodes;
        injector.inject(kind, steps, taken);
    }

    private void perform(TakenStep taken) {
        ScheduleStep step = taken.step();
        AdminAction action = target.actions().get(step.name());
        lastAimed = resolve(step.arguments().getFirst());
        for (int node : lastAimed) {
            String key = step.name() + " " + node;
            if (actions.containsKey(key) && actions.get(key).state() != Future.State.SUCCESS) continue;
            if (action.takesNodeOver() && (admit(List.of(node)).isEmpty() || !injector.reserve(node))) continue;
            taken.begin();
            actions.put(key, background.submit(() -> performOn(node, taken, action)));
        }
    }

    private void performOn(int node, TakenStep taken, AdminAction action) {
        String name = taken.step().name();
        long sinceMs = coverage.requests.elapsedMs();
        try {
            action.perform(node, leadership.leader());
            c.trail().note(name + " of node " + node + " is done");
            taken.end(true);
            coverage.faultHit(name, sinceMs);
            if (action.takesNodeOver()) injector.release(node);
        } catch (Exception e) {
            taken.end(false);
            String failure = name + " of node " + node + " failed: " + Causes.told(e);
            c.trail().note(failure);
            if (action.takesNodeOver()) throw new Inconclusive(failure);
        }
    }

    private boolean actionsAreDone() {
        return actions.values().stream().allMatch(Future::isDone);
    }

    /** An action that has taken a node over has a deadline of its own. */
    private void awaitActions() {
        await(LONGEST_ACTION.toMillis(), this::actionsAreDone);
        actions.forEach((key, action) -> {
            if (target.actions().get(ScheduleStep.parse(key).name()).takesNodeOver()) awaitTakeover(action);
            else action.cancel(true);
        });
        actions.clear();
    }

    /** Its failure may be the driver's, but the other nodes have to serve all the same. */
    private void awaitTakeover(Future<?> action) {
        try {
            Together.result(action);
        } catch (Inconclusive e) {
            awaitWrite();
            if (servedJustNow) throw e;
            throw SetupError.ofServer("cluster.answers-in-time", "no write is acknowledged, and " + e.getMessage(), "");
        }
    }

    private void awaitReady(int id) {
        BreakableNode node = deployment.node(id);
        if (!injector.damaged().contains(id)) {
            if (node.returns() || (node.runs() && !node.isReady())) node.awaitReady();
            return;
        }
        await(START_AFTER_DAMAGE.toMillis(), () -> !node.runs() || node.isReady());
        c.trail().note("node " + id + (node.isReady() ? " serves" : " refuses to serve") + " after its damage");
    }

    /** Until their first request has ended, clients look like a workload that records none. */
    private void awaitFirstRequest() {
        if (coverage.rounds() == 0) await(FIRST_REQUEST.toMillis(), () -> !coverage.requests.isEmpty());
    }

    private void awaitWrite() {
        releaseClients();
        long from = System.nanoTime();
        boolean patient = injector.isHealed() || (outageBegan && !coverage.pace.isMeasured());
        long limitMs = patient ? target.longestOutage().toMillis() : longestAwaitMs();
        boolean served = await(limitMs, () -> {
            WaitObserver.poll("a write is acknowledged");
            return servesSince(from) && !isFailoverDue();
        });
        if (outageBegan && (served || !coverage.pace.isMeasured()))
            coverage.pace.add((System.nanoTime() - from) / 1_000_000);

        outageBegan = false;
        servedJustNow = served;
    }

    /** A cut-off leader that wrongly acknowledges writes loses them only if its fault outlasts the election. */
    private boolean isFailoverDue() {
        return target.hasLeader() && hasMajority() && injector.silences(leadership.leader());
    }

    private boolean hasMajority() {
        return 2 * injector.disabled().size() < deployment.ids().size();
    }

    private void awaitWrites(int count) {
        releaseClients();
        long wanted = coverage.requests.writes() + count;
        await(longestAwaitMs(), () -> coverage.requests.writes() >= wanted);
    }

    /** A user's workload need not record its requests. */
    private boolean servesSince(long nanos) {
        if (!coverage.requests.isEmpty()) return coverage.requests.wasServedSince(nanos);
        return injector.isHealed() && deployment.nodes().stream().allMatch(BreakableNode::isReady);
    }

    private boolean anyNodeIsDown() {
        return !deployment.nodes().stream().allMatch(BreakableNode::runs);
    }

    private boolean hasLeader() {
        return !injector.disabled().contains(leadership.leader());
    }

    /** Without a majority there is little to wait for. */
    private long longestAwaitMs() {
        return hasMajority()
                ? Math.max((long) LONGEST_AWAIT * failoverMs(), coverage.pace.measuredMs() * 3 / 2)
                : failoverMs() / 3;
    }

    private boolean await(long limitMs, BooleanSupplier condition) {
        for (long end = System.nanoTime() + limitMs * 1_000_000; !condition.getAsBoolean(); requireAlive()) {
            if (System.nanoTime() >= end || skipping.getAsBoolean()) return false;
            Unchecked.run(() -> Thread.sleep(target.isEmbedded() ? EMBEDDED_POLL : POLL));
        }
        return true;
    }

    private void requireAlive() {
        deployment.nodes().forEach(node -> node.process().requireAlive());
    }

    private void releaseClients() {
        idle = false;
        silent = false;
    }

    /** Whether nothing may be sent to the cluster, not even a read or a status poll. */
    boolean isSilent() {
        return silent;
    }

    /** Whether the round's steps are over, and its final heal is under way. */
    boolean isHealing() {
        return healing;
    }

    boolean isIdle() {
        return idle || silent || awaitsSlowStart();
    }

    boolean awaitsSlowStart() {
        return healedNanos.stream().anyMatch(at -> System.nanoTime() - at > SLOW_START.toNanos());
    }

    int failoverMs() {
        return coverage.pace.failoverMs();
    }

    boolean isHealed() {
        return injector.isHealed();
    }

    Optional<String> lastMiss() {
        return injector.lastMiss();
    }

    Set<Integer> damaged() {
        return injector.damaged();
    }

    @Override
    public void close() {
        injector.close();
        leadership.close();
        background.shutdownNow();
        // an action must not start a node after the cluster's end
        Unchecked.await(() -> background.awaitTermination(LONGEST_ACTION.toSeconds(), TimeUnit.SECONDS));
    }
}
