package hunt.planning;

import fault.kinds.Trait;
import hunt.ActionNames;
import hunt.steps.FaultTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import search.Dice;

/** Draws the kinds of fault of episodes. With all kinds at once, each would undo the state that another needs. */
final class Swarm {
    /** The kinds that expose most bugs have several cards. */
    private static final Set<String> DOUBLED = Set.of("kill", "power-loss", "power-loss-at", "cut", "pause", "kill-at");

    private final Dice dice;
    private final Deck<String> deck;

    /**
     * The kinds of one episode.
     *
     * @param faults one or two that disable a node, if the server can have such
     * @param side a mild fault or an action that comes just before some of them
     * @param action for an episode about an action
     */
    record Kinds(List<String> faults, Optional<String> side, Optional<String> action) {
        static Kinds only(String fault) {
            return new Kinds(List.of(fault), Optional.empty(), Optional.empty());
        }
    }

    Swarm(Dice dice) {
        this.dice = dice;
        deck = new Deck<>(dice, name -> DOUBLED.contains(name) ? 2 : 1);
    }

    Kinds forEpisode(Scene scene, Situation situation) {
        List<String> candidates = situation.faultsIn(scene);
        List<String> faults = new ArrayList<>(List.of(deck.draw(candidates).orElseThrow()));
        if (dice.chance(30)) faults.add(dice.oneOf(candidates));
        // changes of members and skipped time have episodes of their own
        List<String> mild = scene.names().stream()
                .filter(name -> !FaultTraits.disables(name) && !ActionNames.changesMembers(name))
                .filter(name -> !name.equals(Scene.SKIP_TIME))
                .toList();
        Optional<String> side = dice.chance(55) ? deck.draw(mild) : Optional.empty();
        return new Kinds(
                faults, side, scene.hasActions() ? Optional.of(dice.oneOf(scene.actions())) : Optional.empty());
    }

    /** A round on a library is one long episode, so it gets the kinds of two. A failing disk would excuse crashes. */
    List<String> forCrashLoop(Scene all) {
        Scene scene = all.without(FaultTraits::damages).without(FaultTraits.named(Trait.NEEDS_SIMULATOR));
        if (dice.chance(65)) scene = scene.without(FaultTraits.named(Trait.EXCUSES_CRASH));
        if (dice.chance(15)) scene = scene.without(FaultTraits.named(Trait.LOSES_POWER));
        Kinds first = forEpisode(scene, Situation.ANY_FAULT);
        Kinds second = forEpisode(scene, Situation.ANY_FAULT);
        return Stream.of(first.faults().stream(), second.faults().stream(), first.side().stream())
                .flatMap(names -> names)
                .toList();
    }
}
