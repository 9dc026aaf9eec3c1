package hunt;

import hunt.finding.StoryOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kit.Case;
import kit.CheckFailed;
import kit.Inconclusive;
import kit.SetupError;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;
import workload.LeanClients;
import workload.LoadControl;
import workload.LoadShape;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/** Takes workloads through one round: clients, faults, the heal, final reads and checks. */
public final class WorkloadRound {
    private static final Duration GROWTH_TIME = Duration.ofSeconds(2);

    private static final int MAX_OPERATION_CHARS = 400;

    private final Case c;
    private final List<? extends Workload> workloads;
    private final WorkloadRunner runner;
    /** Empty in a fixed case. */
    private final Optional<Round> round;

    private final boolean keepsHistory;

    private WorkloadRound(Case c, List<? extends Workload> workloads, WorkloadRunner runner, Optional<Round> round) {
        this.c = c;
        this.workloads = workloads;
        this.round = round;
        keepsHistory = workloads.isEmpty() || !workloads.stream().allMatch(Workload::checksAsItRuns);
        this.runner = keepsHistory ? runner : runner.withoutHistory();
    }

    static void in(Case c, Round round, List<? extends Workload> workloads) throws Exception {
        var runner = new WorkloadRunner(c, round, round.seed());
        new WorkloadRound(c, workloads, runner, Optional.of(round)).run(round::applyFaults);
    }

    /** Runs the workloads of a fixed case under a light load. Its story takes the place of a hunt's faults. */
    public static void around(Case c, Runnable story, List<? extends Workload> workloads) throws Exception {
        var runner = new WorkloadRunner(c, LoadControl.STEADY, c.seed());
        new WorkloadRound(c, workloads, runner, Optional.empty()).run(story);
    }

    private void run(Runnable faults) throws Exception {
        if (keepsHistory) round.ifPresent(this::offerHistory);
        try (runner) {
            for (Workload workload : workloads) workload.prepare(runner);
            try {
                exercise(faults);
            } catch (SetupError | Inconclusive | CheckFailed e) {
                // wrong data says more than the crash or the outage that followed it
                if (!Thread.currentThread().isInterrupted()) check(false);
                throw e;
            }
            check(true);
        }
    }

    private void offerHistory(Round to) {
        to.savesHistory("operations.jsonl", file -> runner.history().write(file));
        to.offersOperations(() -> runner.history().events().stream()
                .map(it -> new StoryOperation(
                        Set.of(),
                        it.node(),
                        StringUtils.abbreviateMiddle(Secrets.mask(it.toString()), " … ", MAX_OPERATION_CHARS),
                        it.op().writes(),
                        it.callNanos(),
                        it.returnNanos())));
    }

    private void exercise(Runnable faults) throws Exception {
        boolean isLean = keepsHistory && round.filter(Round::isLean).isPresent();
        round.ifPresent(it -> it.offerClients(LeanClients.of(runner), isLean));
        for (Workload workload : workloads) workload.clients().forEach(runner::start);
        if (keepsHistory
                && !isLean
                && round.filter(it -> it.load() == LoadShape.GROWTH).isPresent()) Thread.sleep(GROWTH_TIME);
        for (Workload workload : workloads) workload.beforeFaults();
        faults.run();
        runner.lightenLoad();
        runner.requireWorking();
        for (Workload workload : workloads) workload.afterFaults();
        if (keepsHistory) round.ifPresent(it -> runner.awaitRecovery(it.recoveryLimit(), it.servers()));
        runner.stop();
        for (Workload workload : workloads) workload.finish(runner);
        runner.requireWorking();
    }

    private void check(boolean complete) throws Exception {
        runner.close();
        round.ifPresent(Round::checksBegin);
        if (keepsHistory) c.trail().forget();
        var history = new OpHistory(runner.history().events(), complete);
        round.ifPresent(it -> it.refusals().add(history));
        boolean refused = round.flatMap(it -> it.refusals().describe()).isPresent();
        for (Workload workload : workloads) {
            if (complete && !refused) workload.check(c, history);
            else c.recordingOnlyFailures(() -> workload.check(c, history));
        }
    }
}
