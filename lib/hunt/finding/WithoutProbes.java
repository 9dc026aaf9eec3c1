package hunt.finding;

/** The result of replaying a crash, an error or a hang without the probes and delays under which it was found. */
public enum WithoutProbes {
    /** No probes were attached, or the finding is of another kind. */
    NOT_NEEDED,
    RECURRED,
    /** It needs no probes, but held threads or skipped time, which a real machine can cause, too. */
    NEEDS_DELAYS,
    GONE,
    /** The replays also had plain faults in place of failpoints. */
    GONE_WITHOUT_FAILPOINTS,
    UNDECIDED;

    /** Whether the probes may have caused the finding. */
    public boolean isUnconfirmed() {
        return this != NOT_NEEDED && this != RECURRED && this != NEEDS_DELAYS;
    }

    public String announcement(String title) {
        return (isUnconfirmed() ? "unconfirmed: " : "confirmed: ") + title + "\n    " + explanation();
    }

    /** Sentences for the console and the reports; empty if there is nothing to say. */
    public String explanation() {
        return switch (this) {
            case NOT_NEEDED -> "";
            case RECURRED -> "It came again without probes, held threads or skipped time.";
            case NEEDS_DELAYS ->
                "It occurred without probes, but did not come again without the steps that hold threads or skip time."
                        + " It needs such a delay, as on a busy or suspended machine.";
            case GONE -> doubt("it did not come again without them", "it is rare");
            case GONE_WITHOUT_FAILPOINTS ->
                doubt(
                        "it did not come again without them, with plain faults in place of the failpoints",
                        "it needs the timing of a failpoint");
            case UNDECIDED -> doubt("no replay without them was completed", "the server did");
        };
    }

    private static String doubt(String result, String alternative) {
        return "It was found with Casebook's probes attached, and " + result + ". Either the probes caused it, or "
                + alternative + ". Hunt with --no-probes, or find the cause in the code, before you report it.";
    }
}
