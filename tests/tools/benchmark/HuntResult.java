package benchmark;

import java.util.List;

/** The outcome of one hunt, before any symptom is matched. */
record HuntResult(Status status, String reason, List<Finding> findings) {
    enum Status {
        COMPLETE("complete"),
        UNDECIDED("undecided"),
        SETUP_ERROR("set-up error"),
        MISSING("release missing"),
        PENDING("no result");

        final String label;

        Status(String label) {
            this.label = label;
        }

        /** Returns whether the release has had its attempt. A second one would raise the score. */
        boolean wasHunted() {
            return this == COMPLETE || this == UNDECIDED;
        }
    }

    /**
     * The first of some equal findings.
     *
     * @param title as in hunt.json, such as {@code 248/history.is-linearizable (stale read), known}
     * @param cpuMs the CPU time of all processes until then; 0 if it is unknown
     * @param steps the settings and steps of its cluster, one in each line
     */
    record Finding(
            String title, String counterexample, long firstMs, long cpuMs, int nodes, String steps, boolean inLedger) {
        String check() {
            return title.replaceFirst("^[^/ ]*/", "").split("[ ,]", 2)[0];
        }
    }

    static HuntResult notRun(Status status, String reason) {
        return new HuntResult(status, reason, List.of());
    }

    boolean isComplete() {
        return status == Status.COMPLETE;
    }

    String describe() {
        return status.label + (reason.isEmpty() ? "" : ": " + reason);
    }
}
