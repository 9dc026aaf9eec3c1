package hunt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import nemesis.kinds.FaultKind;
import nemesis.kinds.FaultKinds;
import search.Dice;

/**
 * Draws the one to three kinds of fault of each round. With all kinds at once, each would undo the state that another
 * needs to show a bug. Kinds are drawn from a deck, so that none is left out for long.
 */
final class Swarm {
    /** The kinds that expose most bugs have several cards. */
    private static final Map<String, Integer> CARDS =
            Map.of("kill", 2, "power-loss", 2, "power-loss-at", 2, "cut", 2, "pause", 2, "kill-at", 2);

    private final Dice dice;
    private final List<String> mainDeck = new ArrayList<>();
    private final List<String> sideDeck = new ArrayList<>();

    Swarm(Dice dice) {
        this.dice = dice;
    }

    List<String> next(List<String> available) {
        Set<String> kinds = new LinkedHashSet<>();
        // a round of only compactions and delays seldom shows anything
        Map<Boolean, List<String>> disabling = available.stream().collect(Collectors.partitioningBy(Swarm::disables));
        draw(mainDeck, disabling.get(true)).ifPresent(kinds::add);
        // a paused node is most dangerous if it is cut off when it resumes
        if (kinds.contains("pause") && available.contains("blackhole") && dice.between(1, 2) == 1)
            kinds.add("blackhole");
        else if (dice.between(1, 2) == 1) draw(mainDeck, disabling.get(true)).ifPresent(kinds::add);
        if (dice.between(1, 3) > 1 || kinds.isEmpty())
            draw(sideDeck, disabling.get(false)).ifPresent(kinds::add);
        // the rest of the cluster must be whole, or no server could keep its data
        return kinds.stream().filter(Swarm::damages).findFirst().map(List::of).orElse(List.copyOf(kinds));
    }

    static boolean disables(String name) {
        return FaultKinds.find(name).filter(FaultKind::disablesNode).isPresent();
    }

    static boolean damages(String name) {
        return FaultKinds.find(name).filter(FaultKind::damagesNode).isPresent();
    }

    private Optional<String> draw(List<String> deck, List<String> available) {
        if (available.isEmpty()) return Optional.empty();
        deck.retainAll(available);
        if (deck.isEmpty())
            available.forEach(name -> deck.addAll(Collections.nCopies(CARDS.getOrDefault(name, 1), name)));
        return Optional.of(deck.remove(dice.between(0, deck.size() - 1)));
    }
}
