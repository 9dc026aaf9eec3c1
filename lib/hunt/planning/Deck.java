package hunt.planning;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import search.Dice;

/** Draws without replacement, so that no card is left out for long. */
final class Deck<T> {
    private final Dice dice;
    private final ToIntFunction<T> copies;
    private final List<T> cards = new ArrayList<>();
    private final Set<T> known = new HashSet<>();

    Deck(Dice dice, ToIntFunction<T> copies) {
        this.dice = dice;
        this.copies = copies;
    }

    /** Draws one of these. Their cards return once all of them are used up. */
    Optional<T> draw(List<T> eligible) {
        if (eligible.isEmpty()) return Optional.empty();
        for (T card : eligible) if (known.add(card)) deal(card);
        if (Collections.disjoint(cards, eligible)) eligible.forEach(this::deal);
        T drawn = dice.oneOf(cards.stream().filter(eligible::contains).toList());
        cards.remove(drawn);
        return Optional.of(drawn);
    }

    /** Returns a card that was drawn, but not played. */
    void putBack(T card) {
        cards.add(card);
    }

    private void deal(T card) {
        cards.addAll(Collections.nCopies(copies.applyAsInt(card), card));
    }
}
