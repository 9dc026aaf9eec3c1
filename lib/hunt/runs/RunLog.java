package hunt.runs;

import com.google.common.io.Files;
import crash.cause.CallSite;
import crash.cause.FilePattern;
import hunt.finding.Edits;
import hunt.finding.StoryEvent;
import hunt.steps.StepSyntax;
import java.util.List;
import kit.Symptom;
import org.apache.commons.lang3.StringUtils;
import probe.NativeStacks;
import search.ScheduleStep;

/**
 * The simulator's record of a run, with the times of a story.
 *
 * @param steps those that were taken
 * @param details the messages and threads of {@link Edits#recorded}
 * @param observed empty without {@link Edits#observedUntilMs}
 * @param endedWithSlowedLink whether a link was slowed for its many round trips since the last step or heal began
 */
public record RunLog(
        List<Step> steps,
        List<Hold> holds,
        List<StoryEvent> details,
        Observations observed,
        boolean endedWithSlowedLink) {
    /** A step by its number in {@link Edits}. */
    public record Step(int number, long atMs, String text) {
        /** Whether it is a fault or an action. */
        public boolean isFault() {
            return !StepSyntax.faultsOf(List.of(ScheduleStep.parse(text))).isEmpty();
        }
    }

    /**
     * What the nodes did.
     *
     * @param crash the lines about the last process that a signal of its own has ended
     * @param waits the lines about what the threads waited for at the end
     */
    public record Observations(
            List<Activity> activities, List<LostChange> lostChanges, List<String> crash, List<String> waits) {}

    /**
     * A change that a power loss has undone: the last one that these callers made to a file's data, or to a name.
     *
     * @param target such as "data of wal-#", which is the same in each run
     * @param callers the innermost first
     */
    public record LostChange(
            long atMs,
            long lostMs,
            String node,
            String target,
            String call,
            String path,
            boolean isData,
            List<String> callers) {
        public static String targetOf(String path, boolean isData) {
            return (isData ? "data of " : "name ") + FilePattern.of(path);
        }

        /** The target of all files with this folder and extension, such as "data of parts/*.log". */
        public static String wideTargetOf(String path, boolean isData) {
            String extension = Files.getFileExtension(path);
            String folder = path.substring(0, path.lastIndexOf('/') + 1);
            return targetOf(folder + (extension.isEmpty() ? "*" : "*." + extension), isData);
        }

        /** Such as "data of wal-# in append < put". Functions without a symbol have other names in each build. */
        public static String kindOf(String target, List<String> callers) {
            List<String> named = callers.stream()
                    .filter(NativeStacks::hasSymbol)
                    .map(function -> function.substring(function.lastIndexOf('/') + 1))
                    .toList();
            return named.isEmpty() ? target : target + Symptom.IN_CODE + String.join(" < ", named);
        }

        /** Whether the kind is about this target, from any code. */
        public static boolean isAbout(String kind, String target) {
            return kind.equals(target) || kind.startsWith(target + Symptom.IN_CODE);
        }

        public String kind() {
            return kindOf(target, callers);
        }

        public LostChange widened() {
            return new LostChange(atMs, lostMs, node, wideTargetOf(path, isData), call, path, isData, callers);
        }

        /** Its kind, and then those that include it: of more files, and from any code. */
        public List<String> enclosingKinds() {
            return List.of(kind(), widened().kind(), target, widened().target);
        }

        public CallSite site() {
            return CallSite.of(call, callers, path);
        }

        public static List<String> kindsOf(List<LostChange> changes) {
            return changes.stream().map(LostChange::kind).distinct().toList();
        }
    }

    /** The first log line or file operation of its kind. The kind is a text without its numbers. */
    public record Activity(long atMs, String node, String kind, String text) {}

    /** A thread was kept from running, at a function or a system call. */
    public record Hold(String id, Edits.Period period, String place) {
        /** Functions are named by one word, as the arguments of steps are. */
        public boolean isAtFunction() {
            return !StringUtils.containsWhitespace(place);
        }
    }
}
