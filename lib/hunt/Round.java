package hunt;

import cluster.Cluster;
import cluster.Wait;
import cluster.Wait.Seen;
import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import hunt.coverage.Requests;
import hunt.coverage.TimeProfile;
import hunt.execution.Liveness;
import hunt.execution.RoundState;
import hunt.execution.StepRunner;
import hunt.finding.StoryOperation;
import hunt.steps.StepSyntax;
import hunt.steps.TakenStep;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.simulated.Simulator;
import search.Choices;
import search.ScheduleStep;
import workload.LeanClients;
import workload.LoadControl;
import workload.LoadShape;
import workload.Refusals;
import workload.Workload;

/** One round of a hunt, as its workload sees it. */
public final class Round implements LoadControl {
    /** A hunt begins with a light round, which measures the failover time. */
    private static final List<LoadShape> LOADS = List.of(
            LoadShape.LIGHT,
            LoadShape.LIGHT,
            LoadShape.SATURATED,
            LoadShape.LIGHT,
            LoadShape.HOT_KEY,
            LoadShape.GROWTH,
            LoadShape.LIGHT,
            LoadShape.SLOW_CONSUMERS,
            LoadShape.SATURATED);

    /** A burst costs as much as several faults, so most lean rounds have none. */
    private static final List<LoadShape> LEAN_LOADS = Stream.of(LoadShape.values())
            .flatMap(shape -> Stream.of(LoadShape.LIGHT, LoadShape.LIGHT, shape))
            .skip(2)
            .toList();

    /** An optional workload costs more than all faults of a lean round. */
    private static final List<String> RARELY_ON = List.of("off", "off", "off", "off", "on");

    private static final Duration LEAN_POLL = Duration.ofMillis(100);
    private static final String LEAN = "lean";
    private static final List<String> PACES = List.of("steady", LEAN);

    private final Case c;
    private final Target target;
    private final Requests requests;
    private final TimeProfile time;
    private final RoundState state;
    private final Choices choices;
    private final StepRunner runner;
    private volatile LoadShape load;

    /** Writes what the clients have recorded so far. */
    @FunctionalInterface
    public interface HistoryWriter {
        void write(Path file) throws IOException;
    }

    Round(Case c, RoundState state) {
        this.c = c;
        this.state = state;
        choices = state.choices();
        runner = state.runner();
        target = runner.control().target;
        requests = runner.control().coverage.requests;
        time = runner.control().coverage.time;
    }

    /** Differs among the rounds on one cluster, for the names of keys. */
    public String name() {
        return state.name();
    }

    public long seed() {
        return state.seed();
    }

    /** The workload's settings for this round. They are stored with a finding, and replayed. */
    public Choices choices() {
        return choices;
    }

    /** The names of its steps, such as {@code kill}. A {@code kill-at} also counts as a {@code kill}. */
    public Set<String> faults() {
        return faultsOf(state.plan().parts().stream().flatMap(List::stream));
    }

    private static Set<String> faultsOf(Stream<ScheduleStep> some) {
        return some.map(step -> StepSyntax.fault(step).name())
                .flatMap(name -> Stream.concat(
                        Stream.of(name),
                        FaultKinds.find(name).flatMap(kind -> kind.description().plainKind()).stream()))
                .collect(Collectors.toSet());
    }

    /** The drawn shape of its load. */
    @Override
    public LoadShape load() {
        if (load == null) load = choices.rotate("load", isLean() ? LEAN_LOADS : LOADS);
        return load;
    }

    /** Whether its clients sleep until a step needs operations. That is the default in a simulation. */
    public boolean isLean() {
        return !target.isEmbedded()
                && choices.fixedOrFirst("client-pace", Simulator.isInside() ? PACES.reversed() : PACES)
                        .equals(LEAN);
    }

    void offerClients(LeanClients clients, boolean placesTheirTurns) {
        runner.control().clients = Optional.of(clients);
        if (!placesTheirTurns) return;
        boolean buildsBacklogs = !target.hasLeader()
                || choices.choose("leader-backlog", "on", "off").equals("on");
        runner.control().placeTurnsOf(clients, load(), buildsBacklogs, seed());
    }

    /** Whether it has this optional workload, as some rounds do. A schedule says {@code NAME=on}. */
    public boolean has(String workload) {
        return choices.chooseFrom(workload, isLean() ? RARELY_ON : List.of("off", "on"))
                .equals("on");
    }

    /** The same. If {@code --choose} or a schedule turns it on, a PASS needs this evidence {@link #checked}. */
    public boolean has(String workload, String evidence) {
        expect(workload, evidence);
        return has(workload);
    }

    /** As {@link #has(String, String)}, for a workload that is drawn in another way. */
    public void expect(String workload, String evidence) {
        expect(workload, evidence, true);
    }

    /** The same. A schedule may have drawn a workload that its own settings or faults rule out, and owes nothing then. */
    public void expect(String workload, String evidence, boolean canRun) {
        boolean chosen = "on".equals(c.options().hunt().choices().get(workload));
        if (chosen || (canRun && choices.isFixed(workload, "on")))
            requireEvidence(evidence, workload + "=on was chosen, but no " + evidence + " were checked");
    }

    /** The hunt is INCONCLUSIVE with this message, unless one of its rounds has {@link #checked} the evidence. */
    public void requireEvidence(String evidence, String ifMissing) {
        requests.require(evidence, ifMissing);
    }

    /** The operations that the server has refused in the hunt so far. {@link #run} adds each history. */
    public Refusals refusals() {
        return requests.refusals;
    }

    /** Whether any client of the hunt has sent a request. */
    public boolean hasSentRequests() {
        return !requests.isEmpty();
    }

    /** Runs the clients of these workloads side by side, applies the faults, and has each check the history. */
    public void run(List<? extends Workload> workloads) throws Exception {
        WorkloadRound.in(c, this, workloads);
    }

    /** Waits for something that a healed cluster owes. A missed deadline or an exit of a node is a finding. */
    public <T> T await(String condition, Callable<Seen<T>> probe) {
        if (isLean()) return Wait.until(condition, recoveryLimit(), LEAN_POLL, servers(), probe);
        return Wait.until(condition, recoveryLimit(), servers(), probe);
    }

    void checksBegin() {
        time.enter(TimeProfile.Phase.CHECKS);
    }

    /** The deadline of {@link #await}, with {@code --time-scale} applied. */
    public Duration recoveryLimit() {
        return Liveness.recoveryLimit(c, target);
    }

    Wait.Server servers() {
        return new Cluster(target.deployment().processes());
    }

    /** Counts a request of a client that does not use the workload runner, so that steps can await writes. */
    @Override
    public void count(String operation, boolean write, long callNanos, boolean success) {
        requests.record(operation, write, callNanos, success);
    }

    /** Adds to a count in the summary's line "checked", such as "watch events". One that stays 0 was never reached. */
    public void checked(String what, long count) {
        requests.checked(what, count);
    }

    /** Applies the round's faults. Returns when all are undone and the nodes answer again. */
    public void applyFaults() {
        state.applyFaults();
    }

    /** Skips to the heal, for a workload that has a finding or cannot continue. Any thread may call it. */
    @Override
    public void skipRemainingSteps() {
        state.skipRemainingSteps();
    }

    /** Whether it has a full, failing or damaged disk, which a server may answer by an error or a crash. */
    public boolean hasFailingDisk() {
        return includesFailingDisk(faults());
    }

    /** The same, of the steps that have begun so far. */
    public boolean hadFailingDisk() {
        return includesFailingDisk(
                faultsOf(state.steps().stream().filter(TakenStep::wasBegun).map(TakenStep::step)));
    }

    private static boolean includesFailingDisk(Set<String> faults) {
        return faults.stream().flatMap(name -> FaultKinds.find(name).stream()).anyMatch(Trait.EXCUSES_CRASH);
    }

    /** Whether clients should hold back their writes now. Reads go on. */
    @Override
    public boolean isIdle() {
        return runner.isIdle();
    }

    /** Whether clients should send nothing now. */
    @Override
    public boolean isSilent() {
        return runner.isSilent();
    }

    @Override
    public boolean isHealing() {
        return runner.isHealing();
    }

    /** Whether the round only waits for a node to start, which needs the CPU more than the clients do. */
    @Override
    public boolean awaitsSlowStart() {
        return runner.awaitsSlowStart();
    }

    /** The measured time that the cluster needs to serve again after a fault. */
    @Override
    public Duration failoverTime() {
        return Duration.ofMillis(runner.failoverMs());
    }

    /** Whether the system has a leader at all. */
    public boolean hasLeader() {
        return target.hasLeader();
    }

    /** Asks the nodes for their leader. The last one keeps that role until another node claims it. */
    public Optional<Integer> findLeader() {
        return runner.control().findLeader();
    }

    /** The nodes whose files were damaged. They need not serve, but what they serve must be right. */
    public Set<Integer> damagedNodes() {
        return runner.damaged();
    }

    /** Names a file that is written if the round has a new finding, or is undecided. */
    public void savesHistory(String fileName, HistoryWriter writer) {
        state.histories().put(fileName, writer);
    }

    /** Offers operations for the story of a finding. Those of {@link #run} are offered already. */
    public void offersOperations(Supplier<Stream<StoryOperation>> source) {
        state.offerOperations(source);
    }
}
