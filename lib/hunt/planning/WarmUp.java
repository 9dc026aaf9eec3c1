package hunt.planning;

import fault.kinds.Trait;
import hunt.clusters.HuntedCluster;
import hunt.execution.RoundPlan;
import hunt.planning.Mix.StartCost;
import hunt.steps.FaultTraits;
import hunt.steps.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import probe.NodeProbe;
import search.ScheduleStep;

/** The rounds before the checkpoint of a simulated hunt. Their faults do not overlap, since bugs are for the runs. */
record WarmUp(Planner planner, HuntedCluster cluster, Scene scene, StartCost startCost) {
    private static final int REHEARSALS = 30;

    /** Plans rounds that never run, so that each run finds the planner's code linked. */
    void rehearsePlanning() {
        for (int i = 0; i < REHEARSALS; i++) {
            var _ = planner.plan(cluster, scene);
        }
    }

    /** Measures the failover time after a crash, a pause and each kind of partition. */
    RoundPlan firstRound() {
        List<Episode> episodes = new ArrayList<>();
        planner.calibration(scene).ifPresent(steps -> episodes.add(new Episode(Situation.FAILOVER, steps)));
        for (String name : scene.faults(Trait.SILENCES_NODE.and(Trait.RESTARTS.negate())))
            episodes.add(episode(name, out -> {
                out.add("recover", "await catch-up");
                out.faultNow(name, Role.LEADER);
                out.add("await write");
            }));
        return roundOf(episodes);
    }

    /** Has each other fault and action once, and a catch-up, so that the probes see its functions. */
    RoundPlan secondRound() {
        List<Episode> episodes = new ArrayList<>();
        for (String name : scene.names())
            if (isWorthTrying(name))
                episodes.add(episode(name, out -> {
                    if (scene.actions().contains(name)) learnFunctions(out, name);
                    out.faultNow(name, Role.FOLLOWER);
                    out.add("await write", "await actions", "recover", "await catch-up");
                }));
        if (scene.canSilenceNode())
            episodes.add(episode(scene.names().getFirst(), out -> out.aims().awaitRareEvent()));
        if (Situation.CATCH_UP_BY_SNAPSHOT.isPossibleIn(scene))
            episodes.add(episode(scene.names().getFirst(), out -> new Episodes(out).snapshot()));
        return roundOf(episodes);
    }

    /** The first failpoint of an activity only learns which functions it runs. */
    private void learnFunctions(StepWriter out, String activity) {
        for (String delay : scene.faults(Trait.NEEDS_PROBE.and(Trait.RESTARTS.negate())))
            out.add(delay + " " + Role.ALL + " " + NodeProbe.anyDuring(activity) + " 1 1");
    }

    private boolean isWorthTrying(String name) {
        boolean harmful = FaultTraits.named(
                        Trait.EXCUSES_CRASH.or(Trait.DAMAGES_NODE).or(Trait.LASTS))
                .test(name);
        boolean dear =
                startCost == StartCost.HIGH && FaultTraits.named(Trait.RESTARTS).test(name);
        boolean measured = FaultTraits.named(Trait.SILENCES_NODE.and(Trait.LOSES_POWER.negate()))
                .test(name);
        return !harmful && !dear && !measured && !scene.takesNodeOver(name) && !name.equals(Scene.SKIP_TIME);
    }

    private Episode episode(String fault, Consumer<StepWriter> steps) {
        return new Episode(Situation.ANY_FAULT, planner.single(scene, fault, episodes -> steps.accept(episodes.out())));
    }

    private RoundPlan roundOf(List<Episode> episodes) {
        return episodes.isEmpty()
                ? RoundPlan.of(List.of(ScheduleStep.waiting(scene.pace().failoverMs() / 2)))
                : planner.planOf(cluster, scene, episodes);
    }
}
