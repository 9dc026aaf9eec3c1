package crash.report;

import crash.cause.Cause.Mechanism;
import crash.cause.CrashFinding;
import crash.cause.LostCall;
import crash.cause.Step;
import crash.cause.Timeline;
import crash.record.Event;
import crash.state.CrashState;
import disk.FileOp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kit.text.Secrets;

/**
 * One step of a finding, as all reports show it. Its texts are masked.
 *
 * @param path empty for a mark or an output
 * @param key whether the explanation names it
 * @param crash the crash that follows it, or else empty
 */
record CallRow(
        int number,
        String name,
        String path,
        String detail,
        Fate fate,
        boolean key,
        List<String> callers,
        String crash) {
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
    private static final int STEPS_AFTER_THE_CRASH = 3;

    /** The effect of the crashes on a step. */
    enum Fate {
        KEPT(""),
        LOST("lost"),
        TORN("partly lost"),
        NOT_REACHED("not reached");

        final String label;

        Fate(String label) {
            this.label = label;
        }
    }

    /** All steps up to the last crash, and those after it that the explanation needs. */
    static List<CallRow> allOf(CrashFinding<?> finding) {
        Map<Integer, Fate> fates = new HashMap<>();
        Map<Integer, String> crashes = new HashMap<>();
        for (CrashState<?> state : finding.state().chain()) {
            for (LostCall lost : Timeline.lostBy(state))
                fates.put(lost.step().number(), lost.partial() ? Fate.TORN : Fate.LOST);
            crashes.put(
                    Timeline.of(state.run()).at(state.position()).number(),
                    state.crash().kind().description());
        }
        int crash = Collections.max(crashes.keySet());
        if (finding.cause().mechanism() == Mechanism.FAILED_RUN) crashes.remove(crash);
        List<Integer> keys =
                finding.explanation().calls().stream().map(Step::number).toList();
        int last = keys.stream().reduce(crash + STEPS_AFTER_THE_CRASH, Math::max);
        List<CallRow> rows = new ArrayList<>();
        for (Step step : Timeline.of(finding.state().run()).steps()) {
            int number = step.number();
            if (number > last) break;
            rows.add(new CallRow(
                    number,
                    name(step.event()),
                    step.isCall() && step.path().isEmpty() ? "." : clean(step.path()),
                    clean(detail(step.event())),
                    number > crash ? Fate.NOT_REACHED : fates.getOrDefault(number, Fate.KEPT),
                    keys.contains(number),
                    step.callers().stream().map(CallRow::clean).toList(),
                    crashes.getOrDefault(number, "")));
        }
        return rows;
    }

    /** A file's name may have secrets, line breaks and a terminal's escape sequences. */
    static String clean(String text) {
        return CONTROL.matcher(Secrets.mask(text)).replaceAll("?");
    }

    private static String name(Event event) {
        return switch (event) {
            case Event.Call call -> call.name();
            case Event.Mark mark -> mark.acknowledges() ? "acknowledged" : "activity";
            case Event.Output _ -> "output";
        };
    }

    private static String detail(Event event) {
        return switch (event) {
            case Event.Mark mark -> mark.activity();
            case Event.Output output -> output.printedBytes() + " B so far";
            case Event.Call call ->
                switch (call.op()) {
                    case FileOp.Write write -> write.bytes().length + " B at " + write.offset();
                    case FileOp.Truncate truncate -> "to " + truncate.size() + " B";
                    case FileOp.Rename rename -> "from " + rename.from();
                    case FileOp.Exchange exchange -> "exchanged with " + exchange.from();
                    case FileOp.Symlink link -> "to " + link.target();
                    default -> "";
                };
        };
    }

    boolean isCall() {
        return !path.isEmpty();
    }

    boolean wasLost() {
        return fate == Fate.LOST || fate == Fate.TORN;
    }

    /** For example, {@code #7 write log (12 B at 0): lost}. */
    String line() {
        return "#" + number + " " + name + (path.isEmpty() ? "" : " " + path)
                + (detail.isEmpty() ? "" : " (" + detail + ")") + (fate == Fate.KEPT ? "" : ": " + fate.label);
    }
}
