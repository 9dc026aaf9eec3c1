package kit.verdict;

import http.NoAnswer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.CheckFailed;
import kit.Inconclusive;
import kit.SetupError;
import kit.Skipped;
import kit.UsageError;
import kit.Verdict;
import kit.text.Excerpt;

/** Why a case ended as it did, where its checks do not tell. */
public record Ending(Verdict verdict, String reason, Cause cause) {
    /** Causes that change how the checks count. */
    public enum Cause { OTHER, STARVED, HOST_LOST, CLIENT_BROKEN }

    public Ending(Verdict verdict, String reason) { this(verdict, reason, Cause.OTHER); }

    public Ending {
        reason = Excerpt.of(reason);
    }

    public static Ending by(Throwable thrown, String caseId, CaseStack stack) {
        Throwable e = CaseStack.unwrapped(thrown);
        return switch (e) {
            case CheckFailed stopped -> new Ending(Verdict.FAIL, "stopped at " + caseId + "/" + stopped.getMessage());
            case Skipped s -> new Ending(Verdict.SKIP, s.getMessage());
            case HostLost lost -> new Ending(Verdict.INCONCLUSIVE, lost.getMessage(), Cause.HOST_LOST);
            case Inconclusive i -> new Ending(Verdict.INCONCLUSIVE, i.getMessage());
            case SetupError s -> new Ending(Verdict.ERROR, s.getMessage());
            case UsageError u -> new Ending(Verdict.ERROR, u.getMessage());
            case NoAnswer n -> new Ending(Verdict.FAIL, "stopped: " + n.getMessage());
            case OutOfMemoryError o -> new Ending(Verdict.ERROR, "the JVM of the case ran out of memory (" + o + "); its heap has "
                + (Runtime.getRuntime().maxMemory() >> 20) + " MiB, and -Xmx in //RUNTIME_OPTIONS gives it more" + stack.folded(e));
            default -> new Ending(Verdict.ERROR, "error in the case itself: " + e + at(e) + stack.folded(e));
        };
    }

    /** The same, or undecided where the set-up took too long on a starved machine. */
    public Ending on(double slowdown, Throwable e) {
        boolean late = verdict == Verdict.ERROR && Starved.at(slowdown) && !SetupError.isStall(e)
            && RequestOutcome.of(e) == RequestOutcome.TIMED_OUT;
        return late ? new Ending(Verdict.INCONCLUSIVE, reason + "; " + Starved.WORDS, Cause.STARVED) : this;
    }

    /** Where a thread is, a line for each frame. */
    public static String stack(Thread thread) { return Stream.of(thread.getStackTrace()).map(frame -> "\n  at " + frame).collect(Collectors.joining()); }

    public static String at(Throwable e) {
        for (StackTraceElement frame : e.getStackTrace())
            if (frame.getFileName() != null && !frame.getClassName().contains("."))
                return CaseStack.placeOf(frame);
        return CaseStack.inKit(e);
    }
}
