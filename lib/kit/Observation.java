package kit;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** What went wrong during one part of a search, after which the case goes on: see {@link Case#observe}. */
public final class Observation {
    private final Ledger ledger;
    private final List<Finding> findings = new CopyOnWriteArrayList<>();
    private final List<String> gaps = new CopyOnWriteArrayList<>();
    private volatile boolean checked;
    private volatile boolean undecidedCheck;

    /** A failed check. It is known if the target's ledger lists it. */
    public record Finding(String check, Result.Failure failure, boolean known) {}

    Observation(Ledger ledger) {
        this.ledger = ledger;
    }

    /** The failure is null if the check held. */
    void add(String check, Result.Failure failure, Claim claim) {
        checked = true;
        if (failure == null || claim == Claim.SHOULD) return;
        if (claim == Claim.UNDECIDED) {
            undecidedCheck = true;
            gaps.add(check + " failed on a starved machine: " + failure.got());
        } else
            findings.add(new Finding(
                    check,
                    failure,
                    ledger.find(check).filter(row -> row.excuses(failure)).isPresent()));
    }

    void addGap(String reason) {
        gaps.add(reason);
    }

    /** Whether any check was evaluated. */
    public boolean checked() {
        return checked;
    }

    /** Whether one of its gaps is a check that failed on a starved machine. */
    public boolean hasUndecidedCheck() {
        return undecidedCheck;
    }

    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** The reasons for which this part proves nothing. They are not held against the case. */
    public List<String> gaps() {
        return List.copyOf(gaps);
    }
}
