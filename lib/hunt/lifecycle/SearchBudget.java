package hunt.lifecycle;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import hunt.steps.Repertoire;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Decides when a search for rounds or runs ends. Each fault of {@code --faults} that has not hit gets overtime. */
public final class SearchBudget {
    private static final int OVERTIME_TURNS = 3;

    private final HuntState hunt;
    private final BooleanSupplier isTimeOver;
    private final IntSupplier turns;
    private final int maxTurns;
    private final Multiset<String> overtime = HashMultiset.create();

    /** The turns are the rounds or runs so far, which {@code --rounds} limits. */
    public SearchBudget(HuntState hunt, BooleanSupplier isTimeOver, IntSupplier turns) {
        this.hunt = hunt;
        this.isTimeOver = isTimeOver;
        this.turns = turns;
        maxTurns = hunt.c.options().hunt().rounds();
    }

    public boolean goesOn() {
        if (hunt.coverage.cannotHaveFaults() || hunt.foundEnough()) return false;
        return !isOver() || overdueFault().isPresent();
    }

    /** In overtime, the only fault of the next turn. */
    public Optional<String> takeOverdueFault() {
        Optional<String> name = overdueFault();
        name.ifPresent(overtime::add);
        return name;
    }

    private boolean isOver() {
        return isTimeOver.getAsBoolean() || turns.getAsInt() >= maxTurns;
    }

    private Optional<String> overdueFault() {
        return hunt.coverage.untested(Repertoire.named(hunt.c.options().hunt().faults())).stream()
                .filter(name -> isOver() && overtime.count(name) < OVERTIME_TURNS)
                .findFirst();
    }
}
