package history.transactions;

/** What a client knows about the end of its transaction. */
public enum Ending {
    /** COMMIT was answered by success. */
    COMMITTED,
    /** Nothing of it stays: the client gave up before COMMIT, or the server said that it rolled back. */
    ROLLED_BACK,
    /** COMMIT was sent, and nothing tells whether it was done. */
    UNKNOWN;

    private static final String ROLLBACK_CLASS = "40";
    private static final String COMPLETION_UNKNOWN = "40003";

    /** After an error at COMMIT. Only SQLSTATE class 40 means a rollback, and 40003 of these says that the server does not know either. */
    public static Ending ofFailedCommit(String sqlState) {
        return sqlState != null && sqlState.startsWith(ROLLBACK_CLASS) && !sqlState.equals(COMPLETION_UNKNOWN)
                ? ROLLED_BACK
                : UNKNOWN;
    }
}
