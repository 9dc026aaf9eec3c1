package hunt.execution;

import cluster.FaultLeaks;
import deploy.Deployment;
import fault.BreakableNode;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.FaultSyntax;
import fault.kinds.Trait;
import hunt.AdminAction;
import hunt.Target;
import hunt.coverage.Coverage;
import hunt.coverage.TimeProfile;
import hunt.steps.Expectation;
import hunt.steps.FaultTraits;
import hunt.steps.Repertoire;
import hunt.steps.Role;
import hunt.steps.StepSyntax;
import hunt.steps.TakenStep;
import hunt.steps.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kit.Case;
import kit.Inconclusive;
import kit.NoWitness;
import kit.SetupError;
import search.ScheduleStep;

/** Interprets steps on one cluster. It waits for recovery only where a step says so, and at the end of a round. */
public final class StepRunner implements AutoCloseable {
    private static final Duration START_AFTER_DAMAGE = Duration.ofSeconds(10);
    private static final Duration FIRST_REQUEST = Duration.ofSeconds(3);
    private static final Duration SLOW_START = Duration.ofMillis(700);

    private final Case c;
    private final Target target;
    private final Deployment deployment;
    private final Coverage coverage;
    private final ClusterControl cluster;
    private final Injector injector;
    private final Awaits awaits;
    private final EventWaits eventWaits;
    private final Liveness liveness;
    private final DownLimit downLimit;
    private final Watchdog watchdog;
    private List<Integer> lastAimed = List.of();
    private volatile boolean healing;
    private volatile OptionalLong healedNanos = OptionalLong.empty();
    private BooleanSupplier skipping = () -> false;

    public StepRunner(Case c, Target target, Coverage coverage, Watchdog watchdog) {
        this.watchdog = watchdog;
        this.c = c;
        this.target = target;
        this.coverage = coverage;
        deployment = target.deployment();
        cluster = new ClusterControl(c, target, coverage);
        injector = cluster.injector;
        awaits = new Awaits(cluster, () -> skipping.getAsBoolean());
        eventWaits = new EventWaits(c, cluster, awaits);
        liveness = new Liveness(c, cluster, awaits);
        downLimit = new DownLimit(deployment, c.options().timeScale());
    }

    /** Takes the steps of a round, adds them to the list, and heals the cluster. */
    void run(RoundPlan plan, List<TakenStep> taken, BooleanSupplier skipsRest) {
        skipping = skipsRest;
        StepGate.roundBegins(deployment);
        try {
            cluster.placement.ifPresentOrElse(Placement::begin, this::awaitFirstRequest);
            awaits.write();
            coverage.time.enter(TimeProfile.Phase.FAULTS);
            plan.onStart().run();
            var _ = cluster.takeTrace(); // that of the last heal
            for (List<ScheduleStep> steps : plan.parts()) {
                List<TakenStep> part = steps.stream().map(TakenStep::new).toList();
                taken.addAll(part);
                takeAll(part, taken);
                if (!plan.listener().partEnded(cluster.takeTrace()) || skipping.getAsBoolean()) break;
            }
            heal();
        } catch (NoWitness e) {
            cluster.requireAlive(); // a fault cannot be injected into a node that has crashed
            throw e;
        } finally {
            healing = false;
            injector.background.endAll(); // only their end tells which have hit
            cluster.stepsEnded();
            healedNanos = OptionalLong.empty();
            coverage.time.enter(TimeProfile.Phase.FINAL_READS);
        }
    }

    private void takeAll(List<TakenStep> steps, List<TakenStep> ofRound) {
        for (int i = 0; i < steps.size() && !skipping.getAsBoolean(); i++) {
            cluster.placement.ifPresent(Placement::nextStep);
            if (!StepGate.admitsNext(steps.get(i).step())) {
                ofRound.remove(steps.get(i));
                continue;
            }
            c.trail().note("hunt: " + steps.get(i).step());
            if (target.isEmbedded()) useAgents(TakenStep.needsAgent(steps.subList(i, steps.size())));
            take(steps.get(i));
        }
    }

    private void heal() {
        coverage.time.enter(TimeProfile.Phase.HEALS);
        skipping = () -> false;
        useAgents(true);
        healing = true;
        eventWaits.release();
        watchdog.enter("the heal", Duration.ZERO);
        StepGate.healBegins();
        injector.background.endAll();
        injector.undoAll();
        cluster.silent = false;
        awaitActions();
        target.settleRemovals();
        injector.release();
        healedNanos = OptionalLong.of(System.nanoTime());
        deployment.ids().forEach(this::awaitReady);
        awaitCopies();
        watchdog.enter("the end of the round", Duration.ZERO);
    }

    private void useAgents(boolean wanted) {
        deployment.nodes().forEach(node -> node.process().probe().ifPresent(probe -> probe.useAgent(wanted)));
    }

    public void take(TakenStep taken) {
        ScheduleStep step = taken.step();
        watchdog.enter("the step '" + step + "'", Duration.ofMillis(step.isWait() ? step.number(0) : 0));
        cluster.requireAlive();
        taken.reach();
        Set<Integer> disabledBefore = injector.disabled();
        if (Trigger.endsBefore(step)) eventWaits.release();
        switch (step.name()) {
            case Trigger.STEP -> lastAimed = List.of(eventWaits.take(taken, this::resolve));
            case "wait" -> awaits.until(step.number(0), () -> false);
            case "await" -> {
                if (!step.arguments().contains("catch-up")) awaits.take(step);
                // a further restart could end the stall before the round's checks see it
                else if (!catchUp()) skipping = () -> true;
            }
            case "idle" -> cluster.idle = true;
            case "silence" -> {
                cluster.silent = true;
                cluster.trace().hadSilence = true;
            }
            case "recover" -> recover(String.join(" ", step.arguments()));
            default -> Expectation.of(step).ifPresentOrElse(wanted -> expect(wanted, taken), () -> apply(taken));
        }
        if (!Trigger.is(step)) eventWaits.release();
        awaits.stepEnded(step, disabledBefore);
    }

    private boolean catchUp() {
        if (injector.isHealed()) injector.background.endAll();
        return awaits.catchUp();
    }

    private void apply(TakenStep taken) {
        ScheduleStep step = taken.step();
        Optional<FaultKind> kind = FaultKinds.find(step.name());
        if (kind.isPresent()) inject(kind.get(), taken);
        else if (target.actions().containsKey(step.name())) perform(taken);
        else injector.undoBy(step);
    }

    private void expect(Expectation expectation, TakenStep taken) {
        ScheduleStep step = taken.step();
        injector.background.endAll();
        taken.begin();
        boolean tested = switch (expectation) {
            case WRITE -> liveness.expectWrite();
            case ACTION -> liveness.expectAction(step.arguments().getLast());
            case NO_LEAK -> expectNoLeak(StepSyntax.fault(step));
        };
        if (!tested) {
            taken.withdraw();
            return;
        }
        taken.end(true);
        cluster.trace().expectations.add(expectation);
        coverage.requests.checked(expectation.evidence, 1);
    }

    /** A fault that restarts its node stays with one, so that the others keep their processes. */
    private boolean expectNoLeak(ScheduleStep fault) {
        if (!cluster.isWhole()) return false;
        List<String> arguments = new ArrayList<>(fault.arguments());
        lastAimed = resolve(arguments.getFirst());
        if (FaultTraits.named(Trait.RESTARTS).test(fault.name())) arguments.set(0, Role.SAME.toString());
        var cycles = new LeakCycles(new ScheduleStep(fault.name(), arguments));
        boolean tested = new FaultLeaks(c, deployment.processes()).check(fault.toString(), cycles);
        cluster.releaseClients();
        return tested;
    }

    private final class LeakCycles implements FaultLeaks.Cycles {
        private final ScheduleStep fault;

        LeakCycles(ScheduleStep fault) {
            this.fault = fault;
        }

        @Override
        public boolean withFault() {
            var repeated = new TakenStep(fault);
            take(repeated);
            return withoutFault() && repeated.hasHit();
        }

        @Override
        public boolean withoutFault() {
            for (String step : List.of("await 30 writes", "recover", "await catch-up"))
                take(new TakenStep(ScheduleStep.parse(step)));
            return !skipping.getAsBoolean();
        }

        @Override
        public long writes() {
            return coverage.requests.writes();
        }

        @Override
        public void stopLoad() {
            cluster.silent = true;
            watchdog.enter("the check for leaks", Duration.ZERO);
        }
    }

    private void recover(String which) {
        cluster.placement.ifPresent(Placement::beforeRecovery);
        switch (which) {
            case "" -> injector.undoAll();
            case "oldest", "newest" -> injector.undoBatch(which.equals("oldest"));
            default -> injector.undoOn(resolve(which));
        }
    }

    private List<Integer> resolve(String word) {
        if (word.equals(Role.PEER.toString()) && eventWaits.peer().isPresent())
            return List.of(eventWaits.peer().orElseThrow());
        awaits.currentLeader();
        cluster.placement.ifPresent(it -> Role.find(word).ifPresent(it::beforeAiming));
        return Role.find(word)
                .map(role -> cluster.leadership.resolve(role, injector.disabled(), lastAimed))
                .orElseGet(() -> List.of(Integer.valueOf(word)));
    }

    /** Those of the nodes that the fault model lets go down. A healed cluster first gets the time to restore its copies. */
    private List<Integer> admit(List<Integer> nodes) {
        if (!downLimit.fits(nodes) && injector.isHealed() && cluster.actions.areDone()) awaitCopies();
        return downLimit.admit(nodes);
    }

    public void awaitCopies() {
        if (!downLimit.isDegraded() || !injector.damaged().isEmpty()) return;
        injector.background.endAll();
        watchdog.enter(
                "the restoring of copies", deployment.faultModel().redundancy().restoreTime());
        deployment.ids().forEach(this::awaitReady);
        awaits.write();
        downLimit.awaitCopies();
    }

    private void inject(FaultKind kind, TakenStep taken) {
        if (kind.syntax().aim() == FaultSyntax.Aim.NONE) injector.inject(kind, List.of(taken.step()), taken);
        else injectOnNodes(kind, taken);
    }

    private void injectOnNodes(FaultKind kind, TakenStep taken) {
        List<String> words = taken.step().arguments();
        boolean group = kind.syntax().aim() == FaultSyntax.Aim.GROUP;
        List<Integer> aimed = words.stream()
                .limit(group ? words.size() : 1)
                .flatMap(word -> resolve(word).stream())
                .filter(node -> target.faultTargets().contains(node) && !Repertoire.spares(target, node, kind))
                .distinct()
                .toList();
        List<Integer> nodes = DownLimit.counts(kind) ? admit(aimed) : aimed;
        if (nodes.isEmpty()) return;
        List<ScheduleStep> steps = new ArrayList<>();
        if (group && nodes.size() < deployment.ids().size()) {
            steps.add(new ScheduleStep(
                    kind.name(), nodes.stream().map(String::valueOf).toList()));
        } else if (kind.syntax().aim() == FaultSyntax.Aim.PAIR) {
            for (int from : nodes)
                for (int to : resolve(words.get(1))) steps.add(FaultSyntax.withPair(taken.step(), from, to));
        } else {
            List<String> rest = group ? List.of() : words.subList(1, words.size());
            for (int node : nodes)
                steps.add(new ScheduleStep(
                        kind.name(),
                        Stream.concat(Stream.of("" + node), rest.stream()).toList()));
        }
        if (!kind.has(Trait.IN_BACKGROUND)) lastAimed = nodes;
        Optional<Placement> placement = cluster.placement.filter(_ -> Placement.surrounds(kind));
        placement.ifPresent(Placement::beforeFault);
        injector.inject(kind, steps, taken);
        placement.ifPresent(it -> it.afterFault(nodes));
        if (kind.has(Trait.PARTITIONS)) placement.ifPresent(it -> it.afterPartition(injector.victims()));
    }

    private void perform(TakenStep taken) {
        ScheduleStep step = taken.step();
        AdminAction action = target.actions().get(step.name());
        lastAimed = resolve(step.arguments().getFirst());
        for (int node : lastAimed) {
            var task = new ActionRunner.Task(step.name(), node);
            boolean isAbsent = injector.disabled().contains(node);
            if (!cluster.actions.isFree(task) || !reserve(action.nodesTaken(node))) continue;
            cluster.trace().hadActionOnAbsentNode |= isAbsent;
            cluster.actions.start(task, taken);
        }
    }

    private boolean reserve(List<Integer> nodes) {
        return nodes.isEmpty() || (admit(nodes).equals(nodes) && injector.reserve(nodes));
    }

    /** The failure of an action may be the driver's, but the other nodes have to serve all the same. */
    private void awaitActions() {
        awaits.until(ActionRunner.LONGEST.toMillis(), cluster.actions::areDone);
        try {
            cluster.actions.finish();
        } catch (Inconclusive e) {
            if (awaits.write()) throw e;
            throw SetupError.ofServer("cluster.answers-in-time", "no write is acknowledged, and " + e.getMessage(), "");
        }
    }

    private void awaitReady(int id) {
        BreakableNode node = deployment.node(id);
        if (!injector.damaged().contains(id)) {
            if (node.returns() || (node.runs() && !node.isReady())) node.awaitReady();
            return;
        }
        boolean startsAgain = !servesAfterDamage(id) && !node.runs();
        coverage.requests.checked("starts after a failed one", startsAgain ? 1 : 0);
        if (!startsAgain) return;
        // a failed start may have changed the files, so that the next one takes them for whole
        node.launch();
        node.mayCrash();
        var _ = servesAfterDamage(id);
    }

    private boolean servesAfterDamage(int id) {
        BreakableNode node = deployment.node(id);
        awaits.until(START_AFTER_DAMAGE.toMillis(), () -> !node.runs() || node.isReady());
        boolean serves = node.isReady();
        c.trail().note("node " + id + (serves ? " serves" : " refuses to serve") + " after its damage");
        return serves;
    }

    /** Until their first request has ended, clients look like a workload that records none. */
    private void awaitFirstRequest() {
        if (coverage.rounds() == 0 && target.showsWrites())
            awaits.until(FIRST_REQUEST.toMillis(), () -> !coverage.requests.isEmpty());
    }

    public void expectCatchUp() {
        liveness.expectCatchUp();
    }

    public ClusterControl control() {
        return cluster;
    }

    public EventLog events() {
        return cluster.events;
    }

    public boolean isSilent() {
        return cluster.silent;
    }

    /** Whether the round's steps are over, and its final heal is under way. */
    public boolean isHealing() {
        return healing;
    }

    public boolean isIdle() {
        return cluster.idle || cluster.silent || awaitsSlowStart();
    }

    public boolean awaitsSlowStart() {
        return healedNanos.stream().anyMatch(at -> System.nanoTime() - at > SLOW_START.toNanos());
    }

    public int failoverMs() {
        return coverage.pace.failoverMs();
    }

    public boolean isHealed() {
        return injector.isHealed() && injector.background.isEmpty();
    }

    public Optional<String> lastMiss() {
        return injector.lastMiss();
    }

    public Set<Integer> damaged() {
        return injector.damaged();
    }

    @Override
    public void close() {
        eventWaits.close();
        cluster.close();
    }
}
