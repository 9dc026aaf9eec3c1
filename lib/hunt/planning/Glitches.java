package hunt.planning;

import hunt.steps.FaultTraits;
import hunt.steps.Role;
import hunt.steps.Trigger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import search.Dice;
import search.ScheduleStep;

/**
 * Adds brief faults on single connections and threads to an episode. Elections and catch-ups take most of a run's CPU
 * time, and a fault that the simulator applies meanwhile costs little more.
 */
final class Glitches {
    private static final List<String> AWAITED = List.of("write", "writes", "leader");
    /** Votes go between followers. The other roles would cost status requests. */
    private static final List<String> LINKS = List.of(
            Role.LEADER + " " + Role.FOLLOWER,
            Role.FOLLOWER + " " + Role.LEADER,
            Role.LEADER + " " + Role.FOLLOWERS,
            Role.FOLLOWERS + " " + Role.LEADER,
            Role.FOLLOWER + " " + Role.FOLLOWERS,
            Role.FOLLOWERS + " " + Role.FOLLOWER);

    private static final List<Role> NODES = List.of(Role.LEADER, Role.FOLLOWER, Role.FOLLOWERS);
    /** A reset may lose a vote, which costs a further election timeout. */
    private static final int RESET_PERCENT = 60;

    private static final int LATEST_PACKET = 6;
    private static final int LATEST_CALL = 40;
    private static final double MIN_MICROS = 500;

    private final Dice dice;
    private final Scene scene;
    /** One wait has each at most once. If two aim at the same nodes, the later replaces the earlier. */
    private final List<Glitch> possible = new ArrayList<>();

    private record Glitch(String kind, String aim) {}

    Glitches(Dice dice, Scene scene) {
        this.dice = dice;
        this.scene = scene;
        if (!scene.failsOver() || !scene.allowsManyFaults()) return;
        for (String kind : dice.chance(RESET_PERCENT) ? List.of(Scene.DELAY, Scene.RESET) : List.of(Scene.DELAY))
            if (scene.names().contains(kind)) LINKS.forEach(link -> possible.add(new Glitch(kind, link)));
        if (scene.style().threadFaults().contains(Aims.STARVE))
            NODES.forEach(role -> possible.add(new Glitch(Aims.STARVE, role.toString())));
    }

    Episode addTo(Episode episode) {
        List<ScheduleStep> steps = new ArrayList<>();
        boolean isAtEvent = false;
        for (ScheduleStep step : episode.steps()) {
            if (awaitsCluster(step)) steps.addAll(drawForWait());
            else if (!isAtEvent && (Trigger.is(step) || FaultTraits.disables(step.name())))
                drawLag().ifPresent(steps::add);
            steps.add(step);
            isAtEvent = Trigger.is(step) || step.name().equals(Aims.STARVE);
        }
        return new Episode(episode.situation(), steps);
    }

    private static boolean awaitsCluster(ScheduleStep step) {
        return step.name().equals("await") && AWAITED.contains(step.arguments().getLast());
    }

    /** One follower misses the writes that precede a fault, so that only a bare quorum has them. */
    private Optional<ScheduleStep> drawLag() {
        boolean isPossible = possible.stream().anyMatch(it -> it.kind.equals(Scene.DELAY));
        if (!isPossible || !dice.chance(scene.style().lagPercent())) return Optional.empty();
        int micros = failoverMicros() / dice.between(2, 8);
        Role behind = dice.chance(50) ? Role.FOLLOWER : Role.LAGGING;
        return Optional.of(ScheduleStep.parse(Scene.DELAY + " " + Role.LEADER + " " + behind + " 1 " + micros));
    }

    private List<ScheduleStep> drawForWait() {
        int most = scene.style().glitches();
        Collections.shuffle(possible, dice.random());
        return possible.stream()
                .limit(dice.between(most / 2, most))
                .map(it -> ScheduleStep.parse(it.kind + " " + it.aim + " " + drawParameters(it.kind)))
                .toList();
    }

    private String drawParameters(String kind) {
        return switch (kind) {
            case Scene.RESET -> String.valueOf(dice.between(1, LATEST_PACKET));
            case Scene.DELAY -> dice.between(1, LATEST_PACKET) + " " + drawMicros();
            default -> dice.between(1, LATEST_CALL) + " " + drawMicros();
        };
    }

    /** Each order of magnitude is equally likely, up to a quarter of a failover. */
    private int drawMicros() {
        double most = failoverMicros() / 4.0;
        return (int) (MIN_MICROS * Math.pow(most / MIN_MICROS, dice.random().nextDouble()));
    }

    private int failoverMicros() {
        return scene.pace().failoverMs() * 1000;
    }
}
