package kit;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** What went wrong during one part of a search, after which the case goes on: see {@link Case#observe}. */
public final class Observation {
    private final List<Finding> findings = new CopyOnWriteArrayList<>();
    private final List<String> gaps = new CopyOnWriteArrayList<>();
    private volatile boolean checked;
    private volatile boolean undecidedCheck;

    Observation() {}

    /** The finding is null if the check held. */
    void add(Finding finding, Claim claim) {
        checked = true;
        if (finding == null || claim == Claim.SHOULD) return;
        if (claim == Claim.UNDECIDED) {
            undecidedCheck = true;
            gaps.add(finding.check() + " failed on a starved machine: "
                    + finding.failure().got());
        } else findings.add(finding);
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

    /** The findings with their symptoms. */
    public List<Finding> violations() {
        return List.copyOf(findings);
    }

    /** The reasons for which this part proves nothing. They are not held against the case. */
    public List<String> gaps() {
        return List.copyOf(gaps);
    }
}
