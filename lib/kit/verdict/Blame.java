package kit.verdict;

import http.NoAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kit.CheckFailed;
import kit.Inconclusive;
import kit.SetupError;
import kit.Skipped;
import kit.Symptom;
import kit.UsageError;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** The promise of a server under test that was broken when a case could not go on. Nobody is blamed for what the machine or the user did. */
public record Blame(String check, String expected, String got, Symptom symptom) {
    public static final String CRASHED = "cluster.no-node-ends-by-itself";
    private static final String ANSWERED = "request.gets-an-answer";
    private static final String USABLE = "case.can-go-on";
    private static final String ENDED = "case.ends-in-time";
    /** What the system says when it has run out of something, and SQLite of the disk. */
    private static final List<String> SHORTAGES = List.of(
            "No space left on device",
            "Disk quota exceeded",
            "database or disk is full",
            "Too many open files",
            "Cannot allocate memory",
            "Resource temporarily unavailable");

    /** @param served whether a server under test has served before: until then only a failed assertion is more than a broken set-up */
    public static Optional<Blame> of(Throwable e, boolean served, CaseStack stack) {
        if (e instanceof NoAnswer)
            return Optional.of(new Blame(ANSWERED, "a whole HTTP answer", e.getMessage(), Symptom.NONE));
        if (!served && !(ExceptionUtils.getRootCause(e) instanceof AssertionError)) return Optional.empty();
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof SetupError s)
                return s.failedCheck()
                        .map(owed ->
                                new Blame(owed, "a server that goes on serving", s.messageWithoutLog(), s.symptom()));
            if (cause instanceof NoAnswer) return of(cause, true, stack);
            if (isOfMachineOrUser(cause)) return Optional.empty();
        }
        return isVerdict(e) || stack.isBugOfCase(e)
                ? Optional.empty()
                : Optional.of(
                        new Blame(USABLE, "answers and files that the case can use", e + Ending.at(e), symptomOf(e)));
    }

    /** Whether it stands for an exception that the kit does not know, whose trace a reader needs. */
    public boolean isUnexplained() {
        return check.equals(USABLE);
    }

    /** The message of a client's exception may quote any data, so only its type counts. */
    public static Symptom symptomOf(Throwable e) {
        return Symptom.of(ExceptionUtils.getRootCause(e).getClass().getSimpleName());
    }

    /** A deadline that passed while a server had the case wait. */
    public static Blame late(Duration limit, String where) {
        return new Blame(ENDED, "the end of the case within " + limit.toSeconds() + " s", where, Symptom.NONE);
    }

    /** The type of the failure, given the exception that it was made from. */
    public Diagnosis diagnosis(Throwable e, FailedRequests requests, boolean afterUnfinished) {
        if (check.equals(CRASHED)) return Diagnosis.WRONG;
        if (SetupError.isStall(e)) return Diagnosis.STALLED;
        boolean late = TimingAdapter.isTimingId(check) || RequestOutcome.of(e) == RequestOutcome.TIMED_OUT;
        return late ? Diagnosis.UNFINISHED : Diagnosis.undeclared(requests, afterUnfinished);
    }

    public static boolean isVerdict(Throwable e) {
        return e instanceof CheckFailed || e instanceof Skipped || e instanceof Inconclusive;
    }

    private static boolean isOfMachineOrUser(Throwable e) {
        String message = String.valueOf(e.getMessage());
        return e instanceof UsageError
                || e instanceof InterruptedException
                || e instanceof VirtualMachineError
                || e instanceof LinkageError
                || SHORTAGES.stream().anyMatch(message::contains);
    }
}
