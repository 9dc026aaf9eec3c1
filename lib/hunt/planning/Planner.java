package hunt.planning;

import hunt.clusters.HuntedCluster;
import hunt.execution.RoundPlan;
import hunt.steps.FaultTraits;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** Plans the rounds of a hunt, in real time and in a simulation (docs/internals/steering.md). */
final class Planner {
    private final Case c;
    private final Dice dice;
    private final Feedback feedback;
    private final Mix mix;
    private final Swarm swarm;

    Planner(Case c, Dice dice, Feedback feedback, Mix mix) {
        this.c = c;
        this.dice = dice;
        this.feedback = feedback;
        this.mix = mix;
        swarm = new Swarm(new Dice(dice.random().split()));
    }

    /** The steps that measure the failover time, if the cluster can have a crash. */
    Optional<List<ScheduleStep>> calibration(Scene scene) {
        return Stream.of("kill", "kill-at")
                .filter(scene.names()::contains)
                .findFirst()
                .map(kill -> single(scene, kill, Episodes::calibration));
    }

    /** One episode of this fault. */
    List<ScheduleStep> single(Scene scene, String fault, Consumer<Episodes> episode) {
        var out = new StepWriter(new Dice(dice.random().split()), scene, fault);
        episode.accept(new Episodes(out));
        return out.steps();
    }

    RoundPlan plan(HuntedCluster cluster, Scene all) {
        if (all.names().isEmpty())
            return RoundPlan.of(List.of(ScheduleStep.waiting(all.pace().failoverMs() / 2)));
        if (all.target().isEmbedded()) return RoundPlan.of(crashLoop(all));
        // the rest of the cluster must be whole, or no server could keep its data
        if (all.names().stream().allMatch(FaultTraits::damages))
            return RoundPlan.of(single(all, dice.oneOf(all.names()), Episodes::damage));
        Scene scene = all.without(FaultTraits::damages);
        return planOf(cluster, scene, mix.nextRound(scene));
    }

    /** A round of these episodes. The feedback and the mix hear of the end of each. */
    RoundPlan planOf(HuntedCluster cluster, Scene scene, List<Episode> episodes) {
        List<Situation> possible = Situation.possibleIn(scene);
        Iterator<Episode> running = episodes.iterator();
        return new RoundPlan(
                episodes.stream().map(Episode::steps).toList(),
                () -> feedback.collectOutsideEpisodes(cluster),
                trace -> {
                    feedback.collect(cluster, trace, possible);
                    long tookMs = trace.elapsedMs();
                    c.trail().note("hunt: episode " + running.next().situation() + " took " + tookMs + " ms");
                    mix.episodeEnded();
                    return true;
                });
    }

    private List<ScheduleStep> crashLoop(Scene scene) {
        List<String> names = swarm.forCrashLoop(scene);
        return new CrashLoop(
                        new Dice(dice.random().split()),
                        scene.target().deployment(),
                        names,
                        scene.pace().measuredMs())
                .draw();
    }
}
