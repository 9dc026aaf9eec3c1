package hunt;

import hunt.finding.FindingFile;
import hunt.finding.Rate;
import hunt.finding.Recurrence;
import hunt.finding.Recurrence.Cost;
import hunt.lifecycle.GivenSteps;
import hunt.steps.Script;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;
import kit.UsageError;
import kit.simulated.Simulator;
import search.FaultSchedule;
import search.ScheduleStep;

/**
 * Makes a hunt repeat given steps in place of drawing them. A finding is written as a case of this form:
 *
 * <pre>
 * Case.run(args, Replay.on("etcd").reproduced(8, 10).steps("kill leader", "await write").of(KvHunt::check));
 * </pre>
 */
public final class Replay {
    private final String target;
    private Optional<Integer> attempts = Optional.empty();
    private Optional<Integer> acceptedPasses = Optional.empty();
    private Optional<String> foundBy = Optional.empty();
    /** Present if the steps are those of a finding. */
    private Optional<Rate> rate = Optional.empty();

    private List<ScheduleStep> steps = List.of();
    private boolean needsSimulation;

    private Replay(String target) {
        this.target = target;
    }

    /** For this target, as a run names it. On any other the case is an error, and never a meaningless pass. */
    public static Replay on(String target) {
        return new Replay(target);
    }

    /** How often the steps must pass, each time on fresh clusters, unless {@code --runs} says otherwise. */
    public Replay attempts(int count) {
        attempts = Optional.of(count);
        return this;
    }

    /** Accepts so many passes as proof of a fix, as {@code --runs} does. A finding without a rate needs that. */
    public Replay goneAfter(int passes) {
        acceptedPasses = Optional.of(passes);
        return this;
    }

    /** How often the steps failed on the server with the bug. That sets the attempts, and the confidence of a pass. */
    public Replay reproduced(int failures, int ofAttempts) {
        rate = Optional.of(new Rate(failures, ofAttempts));
        attempts = Optional.empty();
        return this;
    }

    /** The steps failed in a simulation, and the rate is that of simulated runs. */
    public Replay inSimulation() {
        needsSimulation = true;
        return this;
    }

    /** The number or name of the hunting case, whose ledger rows then excuse the target's other bugs. */
    public Replay foundBy(String caseId) {
        foundBy = Optional.of(caseId);
        if (rate.isEmpty()) rate = Optional.of(Rate.UNKNOWN);
        return this;
    }

    /** That of the hunt that this case is, or replays. */
    static String huntId(Case c) {
        return c.context()
                .find(Replay.class)
                .flatMap(replay -> replay.foundBy)
                .orElse(c.header().id());
    }

    /** The steps, as docs/reference/hunts.md#steps lists them. */
    public Replay steps(String... lines) {
        steps = Stream.of(lines).map(ScheduleStep::parse).toList();
        return this;
    }

    /** Wraps the body of a case that hunts. */
    public Case.Body of(Case.Body hunt) {
        return c -> {
            String given = c.options().target(c.header());
            if (!given.equals(target))
                throw new UsageError(
                        "these steps are for " + target + ", not for " + given + ": name it by --driver or --target");
            if (needsSimulation && !Simulator.isInside())
                throw new UsageError("these steps failed in a simulation: add --simulate, or remove .inSimulation()");
            foundBy.ifPresent(c::sharesLedgerWith);
            c.context().bind(Replay.class, this);
            hunt.run(c);
        };
    }

    static Optional<Replay> requested(Case c) {
        Optional<FaultSchedule> given = FaultSchedule.replayed(c);
        if (given.isEmpty()) return c.context().find(Replay.class);
        if (!Script.canRead(given.get().steps()))
            throw new Skipped("--schedule is not that of a hunt, which has a step 'round'");
        var replay = new Replay(c.options().target(c.header()));
        replay.steps = given.get().steps();
        replay.rate = c.options()
                .log()
                .schedule()
                .flatMap(FindingFile::ofSchedule)
                .map(finding -> finding.recipe().rate());
        return Optional.of(replay);
    }

    GivenSteps givenTo(Case c) {
        Recurrence recurrence = Recurrence.of(rate.orElse(Rate.UNKNOWN))
                .accepting(c.options().log().runs().or(() -> acceptedPasses));
        int wanted = recurrence
                .acceptedPasses()
                .or(() -> attempts)
                .orElseGet(() -> recurrence.passesWanted(needsSimulation ? Cost.SIMULATED : Cost.IN_REAL_TIME));
        Script script = Script.parse(steps).withSettings(c.options().hunt().choices());
        return new GivenSteps(script, wanted, foundBy.isPresent(), rate.map(_ -> recurrence));
    }
}
