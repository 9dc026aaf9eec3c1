package kit.verdict;

/**
 * A part of Casebook failed, such as the lossy disk, a proxy or the tracer. The case ends as ERROR: earlier findings
 * stay, and no later check counts. Throw it on the case's thread, or pass it to {@code Case.kitFailed} on any thread.
 */
public final class KitFailure extends RuntimeException {
    /** The component is named without an article, as in {@code lossy disk}. */
    public KitFailure(String component, String reason) {
        super("Casebook's " + component + " failed, which is no fault of the server: " + reason);
    }

    public KitFailure(String component, Throwable cause) {
        this(component, cause + CaseStack.inKit(cause));
        initCause(cause);
    }
}
