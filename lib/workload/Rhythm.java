package workload;

/** The spacing of the writes of {@linkplain ClientGroup#overlapping overlapping} clients. */
public enum Rhythm {
    STEADY,
    BURSTS,
    /** One write at a time, so that logs differ by a single entry. */
    SPARSE
}
