package hunt.execution;

import deploy.Deployment;
import fault.MissedFaults;
import fault.kinds.FaultHandle;
import fault.kinds.FaultKind;
import fault.kinds.Trait;
import hunt.coverage.Coverage;
import hunt.finding.StoryEvent;
import hunt.steps.Role;
import hunt.steps.TakenStep;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;
import kit.Together;
import search.ScheduleStep;

/** The faults that a hunt has active on one cluster. A fault that does nothing where it stands is left out. */
public final class Injector implements AutoCloseable {
    private final Case c;
    private final Deployment deployment;
    private final Coverage coverage;
    private final long createdNanos = System.nanoTime();
    private final List<Active> active = new CopyOnWriteArrayList<>();
    private final List<Active> ofRound = new CopyOnWriteArrayList<>();
    private final Set<Integer> reserved = ConcurrentHashMap.newKeySet();
    private final Set<Integer> damaged = ConcurrentHashMap.newKeySet();
    private final MissedFaults missedFaults;
    private volatile Optional<String> lastMiss = Optional.empty();

    private final Supplier<ClusterState> state;
    private final Listener listener;
    private final EventLog events;
    final BackgroundFaults background;

    interface Listener {
        /** Comes before the injection. The supplier tells later whether the fault has hit. */
        void injecting(FaultKind kind, List<Integer> nodes, BooleanSupplier hit);

        void undone(FaultKind kind, List<Integer> nodes);

        void hit(Hit hit);
    }

    /** The faults of one step are a batch, and have the same origin. */
    private record Active(
            FaultKind kind,
            ScheduleStep step,
            TakenStep origin,
            long sinceMs,
            AtomicReference<ClusterState> before,
            FaultHandle handle,
            Consumer<String> endEvent,
            AtomicBoolean placeLogged) {
        List<Integer> nodes() {
            return kind.syntax().nodes(step);
        }

        String drawnPoint() {
            if (kind.has(Trait.NEEDS_PROBE)) return "";
            return handle.point()
                    .filter(point -> !step.arguments().contains(point))
                    .map(point -> " (" + point + ")")
                    .orElse("");
        }

        boolean hasStruck() {
            return handle.hasStruck();
        }

        boolean hasHit() {
            return handle.miss().isEmpty();
        }

        /** A failpoint or crash point also counts as the plain fault that it causes. */
        Stream<String> namesSoFar() {
            if (!hasHit()) return handle.substitute().stream();
            if (!hasStruck()) return Stream.empty();
            Optional<String> plain = kind.has(Trait.LOSES_POWER)
                    ? Optional.of("power-loss")
                    : kind.description().plainKind();
            return Stream.concat(Stream.of(kind.name()), plain.stream());
        }
    }

    Injector(
            Case c,
            Deployment deployment,
            Coverage coverage,
            Supplier<ClusterState> state,
            Listener listener,
            EventLog events) {
        this.events = events;
        this.state = state;
        this.listener = listener;
        this.c = c;
        this.deployment = deployment;
        this.coverage = coverage;
        background = new BackgroundFaults(c, deployment, coverage, events);
        missedFaults = new MissedFaults(c, c.trail()::note);
    }

    /** Injects faults on nodes at the same moment, and faults on links one after the other. */
    void inject(FaultKind kind, List<ScheduleStep> steps, TakenStep origin) {
        if (kind.has(Trait.IN_BACKGROUND)) {
            steps.forEach(step -> background.begin(kind, step, origin));
            return;
        }
        ClusterState before = state.get();
        if (!kind.has(Trait.ON_NETWORK) && !kind.has(Trait.DAMAGES_NODE) && steps.size() > 1)
            Together.each(steps, step -> injectOne(kind, step, origin, before));
        // the owner of a shared disk loses power only after the others
        steps.forEach(step -> injectOne(kind, step, origin, before));
        if (kind.has(Trait.MOMENTARY)) undo(it -> it.origin.equals(origin));
    }

    private void injectOne(FaultKind kind, ScheduleStep step, TakenStep origin, ClusterState before) {
        if (!allows(kind, step)) return;
        if (damages(kind)) damaged.add(step.number(0));
        long sinceMs = coverage.requests.elapsedMs();
        long atMs = System.currentTimeMillis();
        var applied = new AtomicReference<FaultHandle>();
        listener.injecting(
                kind,
                kind.syntax().nodes(step),
                () -> applied.get() != null && applied.get().miss().isEmpty());
        try {
            FaultHandle handle = kind.apply(c, deployment, step);
            applied.set(handle);
            origin.begin();
            if (kind.has(Trait.ON_NETWORK)) atMs = System.currentTimeMillis(); // only now are all links cut
            var fault = new Active(
                    kind,
                    step,
                    origin,
                    sinceMs,
                    new AtomicReference<>(before),
                    handle,
                    events.begin(atMs, StoryEvent.Kind.FAULT, kind.syntax().nodes(step), step.toString()),
                    new AtomicBoolean());
            origin.add(handle);
            ofRound.add(fault);
            active.add(fault);
        } catch (Skipped e) {
            origin.refuse(e);
            c.trail().note("left out: " + e.getMessage());
        }
    }

    private boolean allows(FaultKind kind, ScheduleStep step) {
        if (damages(kind) && 2 * (damaged.size() + 1) >= deployment.ids().size()) return false;
        boolean free = !kind.has(Trait.ON_NETWORK) && !kind.syntax().nodes(step).isEmpty()
                ? isFree(step.number(0), other -> goesWith(kind, other))
                : active.stream().noneMatch(it -> it.step.equals(step));
        return free && kind.unavailable(deployment, step).isEmpty();
    }

    private static boolean goesWith(FaultKind kind, FaultKind active) {
        if (kind.has(Trait.LASTS) && active.has(Trait.ENDS_PROCESS_AT_ONCE)) return true;
        return active.has(Trait.SHARES_NODE) && kind.has(Trait.SILENCES_NODE);
    }

    /** A cluster that cannot do without a node has to recover it. */
    private boolean damages(FaultKind kind) {
        return kind.has(Trait.DAMAGES_NODE) && deployment.ids().size() >= 3;
    }

    private boolean isFree(int node, Predicate<FaultKind> tolerated) {
        return !reserved.contains(node)
                && !damaged.contains(node)
                && active.stream()
                        .filter(it -> !tolerated.test(it.kind))
                        .noneMatch(it ->
                                !it.kind.has(Trait.ON_NETWORK) && it.nodes().contains(node));
    }

    /** Keeps faults off these processes, for one action at a time. Returns whether that is possible now. */
    boolean reserve(List<Integer> nodes) {
        return reserved.isEmpty()
                && nodes.stream().allMatch(node -> isFree(node, _ -> false))
                && reserved.addAll(nodes);
    }

    void release() {
        reserved.clear();
    }

    void undoAll() {
        undo(_ -> true);
    }

    void undoOn(List<Integer> nodes) {
        undo(it -> nodes.containsAll(it.nodes()));
    }

    /** Undoes the faults that a step such as {@code restart 1} or {@code heal} ends. */
    void undoBy(ScheduleStep step) {
        undo(it -> it.kind.description().undoOf(it.step).equals(step));
    }

    void undoBatch(boolean oldest) {
        if (active.isEmpty()) return;
        TakenStep origin = (oldest ? active.getFirst() : active.getLast()).origin;
        undo(it -> it.origin.equals(origin));
    }

    private void undo(Predicate<Active> selected) {
        List<Active> faults = active.stream().filter(selected).toList();
        ClusterState after = state.get();
        active.removeAll(faults);
        faults.stream().filter(it -> it.kind.has(Trait.ON_NETWORK)).forEach(this::undoOne);
        Map<Boolean, List<Active>> bySharing = faults.stream()
                .filter(it -> !it.kind.has(Trait.ON_NETWORK))
                .collect(Collectors.partitioningBy(it -> it.kind.has(Trait.SHARES_NODE)));
        Together.each(bySharing.get(true), this::undoOne);
        Together.each(bySharing.get(false), this::undoOne);
        for (Active fault : faults) {
            listener.undone(fault.kind, fault.nodes());
            if (fault.hasHit()) listener.hit(new Hit(fault.kind, fault.nodes(), fault.before.get(), after));
        }
    }

    private void undoOne(Active fault) {
        fault.handle.undo();
        if (!fault.hasHit()) lastMiss = fault.handle.miss();
        logPlace(fault);
        fault.endEvent.accept(fault.hasHit() ? fault.drawnPoint() : " (missed)");
        fault.origin.end(fault.hasHit());
        if (fault.hasHit()) coverage.faultHit(fault.kind.name(), fault.sinceMs);
        else if (fault.handle.substitute().isPresent())
            coverage.faultHit(fault.handle.substitute().orElseThrow(), fault.sinceMs);
        else if (fault.kind.has(Trait.LOSES_POWER) && !fault.kind.has(Trait.NEEDS_PROBE)) countMissedPowerLoss();
    }

    /** Before its first acknowledged write, a server may have no data anywhere. Some workloads record no requests. */
    private void countMissedPowerLoss() {
        boolean recordsNothing = coverage.rounds() > 0 && coverage.requests.isEmpty();
        if (recordsNothing || coverage.requests.wasServedSince(createdNanos))
            coverage.missedPowerLosses.incrementAndGet();
        else coverage.earlyPowerLosses.incrementAndGet();
    }

    /** The nodes that cannot take part in the cluster now. */
    Set<Integer> disabled() {
        return active.stream()
                .filter(it -> it.kind.has(Trait.DISABLES_NODE) && it.hasStruck())
                .flatMap(it -> it.nodes().stream())
                .collect(Collectors.toSet());
    }

    /** The nodes that have any fault now. */
    Set<Integer> victims() {
        return active.stream().flatMap(it -> it.nodes().stream()).collect(Collectors.toSet());
    }

    boolean silences(int node) {
        return active.stream()
                .anyMatch(it -> it.kind.has(Trait.SILENCES_NODE) && it.nodes().contains(node));
    }

    /** The only kind of fault that is active, if there is just one. */
    Optional<FaultKind> soleKind() {
        List<FaultKind> kinds = active.stream().map(Active::kind).distinct().toList();
        return kinds.stream()
                .filter(_ -> kinds.size() == 1 && background.isEmpty())
                .findFirst();
    }

    /** To be called often, so that an armed fault knows the state in which it has struck. */
    void followArmed() {
        for (Active fault : active) {
            if (!fault.hasStruck()) fault.before.set(state.get());
            logPlace(fault);
        }
    }

    private void logPlace(Active fault) {
        if (fault.placeLogged.get()) return;
        fault.handle.heldAt().ifPresent(place -> {
            fault.placeLogged.set(true);
            events.add(StoryEvent.Kind.FAILPOINT, fault.nodes(), "a thread is held at " + place);
        });
    }

    /** Whether a fault of such a kind has yet to strike. */
    boolean isArmed(Predicate<FaultKind> kinds) {
        return active.stream().anyMatch(it -> kinds.test(it.kind) && !it.hasStruck());
    }

    public void roundBegins() {
        ofRound.removeIf(fault -> !fault.kind.has(Trait.LASTS));
        background.roundBegins();
    }

    /** The faults of this round for {@link kit.Circumstances}. */
    public Set<String> faultsOfRound() {
        Set<String> names = new HashSet<>(background.namesOfRound().toList());
        for (Active fault : ofRound) {
            fault.namesSoFar().forEach(names::add);
            if (fault.nodes().contains(fault.before.get().leader()))
                fault.namesSoFar().forEach(name -> names.add(name + " " + Role.LEADER));
        }
        return names;
    }

    boolean isHealed() {
        return active.isEmpty();
    }

    Set<Integer> damaged() {
        return Set.copyOf(damaged);
    }

    Optional<String> lastMiss() {
        return lastMiss;
    }

    @Override
    public void close() {
        missedFaults.close();
    }
}
