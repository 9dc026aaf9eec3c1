package crash.report;

import crash.cause.CrashFinding;
import disk.CrashKind;
import disk.Rules;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kit.text.Excerpt;

/** A finding as text, with secrets masked. */
public final class FindingText {
    private static final int CALLERS_SHOWN = 3;
    private static final int CALLS_BEFORE = 3;

    private FindingText() {}

    /** The violation comes first, since ledgers match a failure from its start. */
    public static String of(CrashFinding<?> finding) {
        return Excerpt.of(finding.violation().counterexample().text().stripTrailing()) + explanation(finding);
    }

    /** The lines below the violation, each after a line break. */
    private static String explanation(CrashFinding<?> finding) {
        List<CallRow> rows = CallRow.allOf(finding);
        var text = new StringBuilder(field("cause", finding.explanation().sentence()));
        for (CallRow row : decisive(rows)) {
            text.append(field("", row.line()));
            row.callers().stream().limit(CALLERS_SHOWN).forEach(caller -> text.append(field("", "  at " + caller)));
        }
        for (CallRow row : rows)
            if (!row.crash().isEmpty()) text.append(field("crash", "after #" + row.number() + ", " + row.crash()));
        long others = rows.stream().filter(row -> row.wasLost() && !row.key()).count();
        if (others > 0) text.append(field("", "other lost calls: " + others));
        advice(finding).ifPresent(advice -> text.append(field("fix", advice)));
        caveat(finding).ifPresent(caveat -> text.append(field("disk", caveat)));
        return text.toString();
    }

    /** An acknowledgement alone says little, so the calls before it and before each crash are added. */
    private static List<CallRow> decisive(List<CallRow> rows) {
        List<CallRow> keys = rows.stream().filter(CallRow::key).toList();
        if (keys.isEmpty() || keys.stream().anyMatch(CallRow::isCall)) return keys;
        Set<CallRow> shown = new HashSet<>(keys);
        for (CallRow end : rows)
            if (end.key() || !end.crash().isEmpty())
                rows.reversed().stream()
                        .filter(row -> row.isCall() && row.number() <= end.number())
                        .limit(CALLS_BEFORE)
                        .forEach(shown::add);
        return rows.stream().filter(shown::contains).toList();
    }

    static String field(String label, String value) {
        return "\n" + "  %-6s %s".formatted(label, CallRow.clean(value));
    }

    static Optional<String> advice(CrashFinding<?> finding) {
        if (!finding.cause().mechanism().hasCalls()) return Optional.empty();
        return Optional.of(finding.explanation()
                .fix()
                .map(fix -> fix.text() + " would have excluded this state")
                .orElse("found no single fsync that excludes this state"));
    }

    /** Kills leave the same files under all rules. */
    static Optional<String> caveat(CrashFinding<?> finding) {
        boolean onlyKills =
                finding.state().chain().stream().allMatch(it -> it.crash().kind() == CrashKind.KILL);
        return onlyKills || finding.rules() == Rules.EXT4
                ? Optional.empty()
                : Optional.of(finding.rules().sentence());
    }

    /** Every step on a line. A star marks those that matter. */
    static String calls(CrashFinding<?> finding) {
        var text = new StringBuilder();
        for (CallRow row : CallRow.allOf(finding)) {
            text.append(row.key() ? "* " : "  ").append(row.line()).append('\n');
            if (row.key()) row.callers().forEach(caller -> text.append("      at " + caller + "\n"));
            if (!row.crash().isEmpty()) text.append("--- " + row.crash() + " ---\n");
        }
        return text.toString();
    }
}
