package crash.record;

/** A run could not be recorded. That is never a finding, and never a pass. */
public final class RecordingFailure extends RuntimeException {
    public enum Reason {
        /** This machine does not permit tracing. */
        UNAVAILABLE,
        /** The program uses something that the recorder cannot see. */
        UNSUPPORTED,
        LIMIT,
        /** The program tried to use the original of {@link Recorder#standIn}. */
        PROTECTED_FOLDER,
        /** The recorded operations do not rebuild the real folder. */
        MISMATCH,
        INTERNAL
    }

    private final Reason reason;

    RecordingFailure(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public static RecordingFailure of(Throwable cause) {
        if (cause instanceof RecordingFailure failure) return failure;
        var failure = new RecordingFailure(Reason.INTERNAL, "the recorder failed: " + cause);
        failure.initCause(cause);
        return failure;
    }

    public static RecordingFailure unsupported(String behavior) {
        return new RecordingFailure(Reason.UNSUPPORTED, "cannot record the program: " + behavior);
    }

    public Reason reason() {
        return reason;
    }
}
