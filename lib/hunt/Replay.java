package hunt;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import kit.Case;
import kit.CaseContext;
import kit.Skipped;
import kit.UsageError;
import search.FaultSchedule;
import search.ScheduleStep;

/**
 * Makes a hunt repeat given steps in place of drawing them. A finding is written as a case of this form:
 *
 * <pre>
 * Case.run(args, Replay.on("etcd").attempts(10).steps("kill leader", "await write").of(KvHunt::check));
 * </pre>
 */
public final class Replay implements CaseContext.SelfBinding {
    private static final int EXTRA_ATTEMPTS = 5;

    private final String target;
    private int attempts = Reproducer.ATTEMPTS;
    private List<ScheduleStep> steps = List.of();

    private Replay(String target) {
        this.target = target;
    }

    /** For this target, as a run names it. On any other the case is an error, and never a meaningless pass. */
    public static Replay on(String target) {
        return new Replay(target);
    }

    /** The number of fresh clusters on which the steps must pass, unless {@code --runs} gives another. */
    public Replay attempts(int count) {
        attempts = count;
        return this;
    }

    /** The steps, as docs/hunting.md#steps lists them. */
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
            c.context().bind(Replay.class, this);
            hunt.run(c);
        };
    }

    static Optional<Replay> requested(Case c) {
        Optional<FaultSchedule> given = FaultSchedule.replayed(c);
        if (given.isEmpty()) return c.context().find(Replay.class);
        if (!Script.canRead(given.get().steps()))
            throw new Skipped("--schedule is not that of a hunt, which has a step 'round'");
        return Optional.of(ofSchedule(c, given.get()));
    }

    static Replay ofSchedule(Case c, FaultSchedule schedule) {
        var replay = new Replay(c.options().target(c.header()));
        replay.steps = schedule.steps();
        return replay;
    }

    void run(Case c, Clusters clusters, Coverage coverage) {
        Script script = Script.parse(steps).withSettings(c.options().hunt().choices());
        var faults = new ReplayedFaults(script);
        int count = c.options().log().runs().orElse(attempts);
        var last = new AtomicReference<ClusterRun>();
        for (int i = 1;
                i <= count
                        || (i <= count + EXTRA_ATTEMPTS && faults.gap(coverage).isPresent());
                i++) {
            c.step(
                    "attempt " + i + (i <= count ? " of " + count : ", since a fault has not hit yet"),
                    () -> last.set(clusters.repeatIfUndecided(clusters.replay(script, coverage), script)));
            ClusterRun run = last.get();
            if (run.findings().stream().anyMatch(finding -> !finding.known())) return;
            if (run.isUndecided() && i >= count) break;
            if (run.isUndecided()) continue;
            faults.add(run);
            if (run.findings().isEmpty())
                Hunt.requireKnownChoices(script.settings().keySet(), coverage);
        }
        faults.gap(coverage).ifPresent(c::untested);
    }
}
