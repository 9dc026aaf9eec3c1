package benchmark;

import benchmark.HuntResult.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.cli.Commands;

/** Attributes the findings on the selected releases to the entries. */
record Score(List<Bug> bugs, List<Release> selected, SavedResults results) {
    List<Bug> entries() {
        return bugs.stream().filter(bug -> selected.contains(bug.affected())).toList();
    }

    List<Release> controls() {
        return selected.stream().filter(this::isControl).toList();
    }

    boolean isControl(Release release) {
        return bugs.stream().flatMap(bug -> bug.control().stream()).anyMatch(release::equals);
    }

    /** One result for each seed. */
    Stream<HuntResult> hunts(Release release) {
        return results.trials(release).stream().map(results::of);
    }

    boolean isComplete(Release release) {
        return hunts(release).allMatch(HuntResult::isComplete);
    }

    /** A finding counts for one bug only: the first that the release has and whose symptom matches. */
    Optional<Bug> cause(Release release, Finding finding) {
        return bugs.stream()
                .filter(bug -> bug.isIn(release) && bug.symptom().matches(finding))
                .findFirst();
    }

    /** The bug's first finding in each hunt that found it. A finding counts even if a ledger lists it. */
    List<Finding> finds(Bug bug) {
        return hunts(bug.affected())
                .flatMap(hunt -> firstFind(bug, hunt).stream())
                .toList();
    }

    private Optional<Finding> firstFind(Bug bug, HuntResult hunt) {
        return hunt.findings().stream()
                .filter(finding -> cause(bug.affected(), finding).equals(Optional.of(bug)))
                .min(Comparator.comparingLong(Finding::firstMs));
    }

    /** The entries that any seed has found. */
    long foundBugs() {
        return entries().stream().filter(bug -> !finds(bug).isEmpty()).count();
    }

    /** The hunts that neither found the bug nor ran their full time. */
    List<HuntResult> notRun(Bug bug) {
        return hunts(bug.affected())
                .filter(hunt -> !hunt.isComplete() && firstFind(bug, hunt).isEmpty())
                .toList();
    }

    boolean isFalseAlarm(Release release, Finding finding) {
        return isControl(release)
                && !finding.inLedger()
                && cause(release, finding).isEmpty();
    }

    boolean hasFalseAlarm(Release release) {
        return hunts(release)
                .flatMap(hunt -> hunt.findings().stream())
                .anyMatch(finding -> isFalseAlarm(release, finding));
    }

    /** A miss is a measurement, not a failure. */
    int exitCode() {
        if (selected.stream().anyMatch(this::hasFalseAlarm)) return 1;
        if (selected.stream()
                .flatMap(this::hunts)
                .anyMatch(hunt -> !hunt.status().wasHunted())) return Commands.SETUP_BROKEN;
        return selected.stream().allMatch(this::isComplete) ? 0 : 1;
    }
}
