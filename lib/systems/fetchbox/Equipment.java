package systems.fetchbox;

/** What the API and the workers of a pipeline are given so that faults can act on them. */
public enum Equipment {
    /** A link from each of them to the object store. */
    LINKS,
    /** A lossy disk for the API's ledger; workers keep no data. */
    LOSSY_DISK,
    /** They begin as the program of {@code --old-binary}. */
    OLDER_RELEASE
}
