package hunt.shrinking;

import hunt.finding.Rate;
import hunt.finding.Story;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.runs.RunLog.LostChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import search.Reduction;

/** Finds the fewest syncs with which a run that lost data in a power loss passes, by running it with them. */
record MissingSyncs(FailedRun failed, SeededTrials trials, List<LostChange> lost) {
    private static final int BRANCHES = 4;
    /** With fewer failing branches, any change after the power loss may make the run pass. */
    private static final int LEAST_FAILED_BRANCHES = 2;

    private static final int SHOWN_OF_A_KIND = 3;

    /** The lines for a reader. There are none unless the run passes with all lost changes synced. */
    List<String> causeAndFix() {
        List<String> kinds = new ArrayList<>(kindsOf(lost));
        if (kinds.isEmpty() || !passesWith(kinds)) return List.of();
        // on ext4, the sync of any file also keeps the names before it. A folder's sync does so on each file system
        List<List<String>> dataFirst = List.of(
                kindsOf(lost.stream().filter(LostChange::isData).toList()),
                kindsOf(lost.stream().filter(it -> !it.isData()).toList()));
        Reduction.run(dataFirst, group -> dropsFrom(kinds, group), trials::isOver);
        List<LostChange> decisive =
                lost.stream().filter(it -> kinds.contains(it.kind())).toList();
        long lossMs = decisive.stream().mapToLong(LostChange::lostMs).min().orElseThrow();
        Rate with = trials.branch(synced(kinds), lossMs, BRANCHES);
        if (with.failures() > 0) return List.of();
        Rate without = trials.branch(failed.run().order(), lossMs, BRANCHES);
        List<String> lines = new ArrayList<>();
        for (String kind : kinds) lines.addAll(describe(decisive, kind, without.failures() >= LEAST_FAILED_BRANCHES));
        lines.add(
                "with that, the same run passes. From the power loss on, %d of %d branches failed without it, and none of %d with it"
                        .formatted(without.failures(), without.attempts(), with.attempts()));
        return lines;
    }

    private static List<String> kindsOf(List<LostChange> changes) {
        return changes.stream().map(LostChange::kind).distinct().toList();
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
        lines.add((isClear ? "cause" : "possible cause") + ": unsynced " + kind);
        for (LostChange it : changes.subList(Math.max(0, changes.size() - SHOWN_OF_A_KIND), changes.size()))
            lines.add("  %s  %s %s `%s`%s; undone by the power loss at %s"
                    .formatted(
                            story.clock(it.atMs()),
                            it.node(),
                            it.call(),
                            it.path(),
                            it.callers().isEmpty() ? "" : " in " + String.join(" < ", it.callers()),
                            story.clock(it.lostMs())));
        LostChange last = changes.getLast();
        lines.add("fix: an fsync of %s`%s` after that %s, before the node's next message or change of another file"
                .formatted(last.isData() ? "" : "the folder of ", last.path(), last.call()));
        return lines;
    }
}
