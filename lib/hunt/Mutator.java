package hunt;

import hunt.corpus.Corpus;
import hunt.corpus.KeptEpisode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import kit.Unchecked;
import kit.UsageError;
import nemesis.kinds.FaultKinds;
import search.Dice;
import search.ScheduleStep;

/** Keeps the episodes that have reached something new, and varies them. */
final class Mutator {
    /** Longer ones are not combined further. */
    private static final int MAX_STEPS = 30;

    private final Dice dice;
    /** The number of variants of each episode, the oldest episode first. */
    private final SequencedMap<KeptEpisode, Integer> uses = new LinkedHashMap<>();

    record Mutant(KeptEpisode parent, List<ScheduleStep> steps) {}

    Mutator(Dice dice, List<KeptEpisode> earlier) {
        this.dice = dice;
        earlier.forEach(this::keep);
    }

    void keep(KeptEpisode episode) {
        uses.put(episode, 0);
        if (uses.size() > Corpus.MAX_EPISODES) uses.pollFirstEntry();
    }

    /** Prefers parents with few variants, and among those the latest, whose features were the hardest to reach. */
    Optional<Mutant> draw(Scene scene) {
        List<KeptEpisode> fitting = uses.sequencedKeySet().reversed().stream()
                .filter(episode -> fits(episode, scene))
                .sorted(Comparator.comparingInt(uses::get))
                .toList();
        if (fitting.isEmpty()) return Optional.empty();
        KeptEpisode parent = fitting.get(dice.between(0, dice.between(0, fitting.size() - 1)));
        uses.merge(parent, 1, Integer::sum);
        List<ScheduleStep> steps = stepsOf(parent);
        steps.replaceAll(step -> step.isWait()
                ? ScheduleStep.waiting((int) (1 + step.number(0) * (dice.between(20, 160) / 100.0)))
                : step);
        List<ScheduleStep> other = stepsOf(dice.oneOf(fitting));
        if (dice.chance(30) && steps.size() + other.size() <= MAX_STEPS)
            steps.addAll(dice.between(1, steps.size()), other);
        else addFault(steps, scene);
        return Optional.of(new Mutant(parent, steps));
    }

    /** The fault comes after a drawn step, or in place of it if that is a fault, too. */
    private void addFault(List<ScheduleStep> steps, Scene scene) {
        int index = dice.between(0, steps.size() - 1);
        ScheduleStep old = steps.get(index);
        boolean replaces = FaultKinds.find(old.name()).isPresent() && dice.chance(60);
        Role role = replaces
                ? Role.find(old.arguments().getFirst()).orElse(Role.LEADER)
                : dice.oneOf(List.of(Role.SAME, Role.LEADER, Role.FOLLOWER, Role.ALL));
        var out = new StepWriter(
                dice, scene, dice.oneOf(scene.without(scene::takesNodeOver).names()));
        out.fault(role);
        out.pause(5, 60);
        steps.addAll(index + 1, out.steps());
        if (replaces) steps.remove(index);
        steps.add(ScheduleStep.of("recover"));
    }

    private static boolean fits(KeptEpisode episode, Scene scene) {
        List<ScheduleStep> steps = stepsOf(episode);
        return episode.nodes() == scene.size()
                && steps.size() <= MAX_STEPS
                && scene.names().containsAll(StepSyntax.faultsOf(steps))
                && Unchecked.orElse(false, UsageError.class, () -> {
                    steps.forEach(new StepSyntax(scene.target())::requireForm);
                    return true;
                });
    }

    private static List<ScheduleStep> stepsOf(KeptEpisode episode) {
        return episode.steps().stream().map(ScheduleStep::parse).collect(Collectors.toCollection(ArrayList::new));
    }
}
