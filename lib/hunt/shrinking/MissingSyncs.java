package hunt.shrinking;

import static hunt.runs.RunLog.LostChange.kindsOf;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Maps;
import crash.cause.CallSite;
import hunt.finding.Rate;
import hunt.finding.Story;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.runs.RunLog.LostChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import search.Reduction;

/** Finds the fewest syncs with which a run that lost data in a power loss passes, by running it with them. */
public record MissingSyncs(FailedRun failed, SeededTrials trials, List<LostChange> lost) {
    private static final int BRANCHES = 4;
    /** With fewer failing branches, any change after the power loss may make the run pass. */
    private static final int LEAST_FAILED_BRANCHES = 2;

    private static final int SHOWN_OF_A_KIND = 3;
    /** Code that changes more kinds of file names them by their contents, or at random. */
    private static final int MAX_KINDS_OF_A_SITE = 4;

    public MissingSyncs {
        Map<CallSite, Set<String>> kinds =
                lost.stream().collect(groupingBy(LostChange::site, mapping(LostChange::kind, toSet())));
        lost = lost.stream()
                .map(it -> kinds.get(it.site()).size() > MAX_KINDS_OF_A_SITE ? it.widened() : it)
                .toList();
    }

    /**
     * The lost changes that a failure needs.
     *
     * @param advice the lines for a reader, by the kinds of change
     */
    public record Causes(List<LostChange> changes, Map<String, List<String>> advice) {
        static final Causes NONE = new Causes(List.of(), Map.of());
    }

    /** The lost changes that matter, and the branches from their power loss without and with the syncs. */
    private record Result(List<LostChange> decisive, Rate without, Rate with) {
        boolean isCertain() {
            return without.failures() >= LEAST_FAILED_BRANCHES;
        }
    }

    /** There are none unless the branches rule out luck. */
    Causes certainCauses() {
        return find().filter(Result::isCertain)
                .map(Result::decisive)
                .map(changes -> new Causes(changes, Maps.toMap(kindsOf(changes), kind -> adviceOn(changes, kind))))
                .orElse(Causes.NONE);
    }

    private List<String> adviceOn(List<LostChange> changes, String kind) {
        List<String> lines = describe(changes, kind, true);
        lines.add("these times are those of " + failed.run().name() + ", in which the cause was found");
        return lines;
    }

    /** The name that findings and ledgers have for the lack of a sync for this kind of change. */
    public static String causeOf(String kind) {
        return "unsynced " + kind;
    }

    /** The lines for a reader. There are none unless the run passes with all lost changes synced. */
    List<String> causeAndFix() {
        return find().map(this::describe).orElse(List.of());
    }

    private Optional<Result> find() {
        List<String> kinds = new ArrayList<>(kindsOf(lost));
        if (kinds.isEmpty() || !passesWith(kinds)) return Optional.empty();
        // on ext4, the sync of any file also keeps the names before it. A folder's sync does so on each file system
        List<List<String>> dataFirst =
                List.of(inOrderOfDropping(LostChange::isData), inOrderOfDropping(it -> !it.isData()));
        if (!Reduction.run(dataFirst, group -> dropsFrom(kinds, group), trials::isOver)) return Optional.empty();
        List<LostChange> decisive =
                lost.stream().filter(it -> kinds.contains(it.kind())).toList();
        // a branch may write to further files, whose names this run lacks
        return confirmed(decisive)
                .or(() -> confirmed(decisive.stream().map(LostChange::widened).toList()));
    }

    /**
     * A later change's sync may keep an earlier one by chance, so the target with the oldest change is dropped last.
     * Within a target, the latest code stays: a buffer may fill up anywhere, but the sync belongs after its last flush.
     */
    private List<String> inOrderOfDropping(Predicate<LostChange> selected) {
        Map<String, List<LostChange>> byTarget = lost.stream()
                .filter(selected)
                .sorted(Comparator.comparingLong(it -> it.atMs() - it.lostMs()))
                .collect(groupingBy(LostChange::target, LinkedHashMap::new, toList()));
        return kindsOf(byTarget.values().stream()
                        .flatMap(changes -> changes.reversed().stream())
                        .toList())
                .reversed();
    }

    /** Empty if a branch from the power loss fails in spite of the syncs. */
    private Optional<Result> confirmed(List<LostChange> decisive) {
        long lossMs = decisive.stream().mapToLong(LostChange::lostMs).min().orElseThrow();
        Rate with = trials.branch(synced(kindsOf(decisive)), lossMs, BRANCHES);
        if (with.failures() > 0 || with.attempts() == 0) return Optional.empty();
        return Optional.of(new Result(decisive, trials.branch(failed.run().order(), lossMs, BRANCHES), with));
    }

    private List<String> describe(Result result) {
        List<String> lines = new ArrayList<>();
        for (String kind : kindsOf(result.decisive)) lines.addAll(describe(result.decisive, kind, result.isCertain()));
        lines.add(("with that, the same run passes. From the power loss on, %d of %d branches failed without it,"
                        + " and none of %d with it")
                .formatted(result.without.failures(), result.without.attempts(), result.with.attempts()));
        return lines;
    }

    private boolean dropsFrom(List<String> kinds, List<String> group) {
        List<String> rest = kinds.stream().filter(kind -> !group.contains(kind)).toList();
        return !rest.isEmpty() && passesWith(rest) && kinds.removeAll(group);
    }

    private Order synced(List<String> kinds) {
        return failed.edited(failed.edits().syncing(kinds));
    }

    private boolean passesWith(List<String> kinds) {
        return trials.untilPass(List.of(synced(kinds))).stream().anyMatch(Run::hasPassed);
    }

    private List<String> describe(List<LostChange> all, String kind, boolean isClear) {
        Story story = failed.occurrence().story();
        List<LostChange> changes = all.stream()
                .filter(it -> it.kind().equals(kind))
                .sorted(Comparator.comparingLong(LostChange::atMs))
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add((isClear ? "cause" : "possible cause") + ": " + causeOf(kind));
        for (LostChange it : changes.subList(Math.max(0, changes.size() - SHOWN_OF_A_KIND), changes.size()))
            lines.add("  %s  %s %s `%s`; undone by the power loss at %s"
                    .formatted(story.clock(it.atMs()), it.node(), it.call(), it.path(), story.clock(it.lostMs())));
        LostChange last = changes.getLast();
        boolean hasOtherFiles =
                last.isData() && changes.stream().anyMatch(it -> !it.path().equals(last.path()));
        lines.add("fix: an fsync of %s`%s`%s after that %s, before the node's next message or change of another file"
                .formatted(
                        last.isData() ? "" : "the folder of ",
                        last.path(),
                        hasOtherFiles ? " and of each such file" : "",
                        last.call()));
        return lines;
    }
}
