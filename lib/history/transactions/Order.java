package history.transactions;

/** Which transactions must come after others although nothing that they read tells so. */
public enum Order {
    /** None. A server may answer from the past. */
    FREE("in any order"),
    /** Those of one client come in the order in which it did them. */
    SESSIONS("with each client's transactions in their order"),
    /** Who began after another's COMMIT was answered comes after it. */
    REAL_TIME("in the order of time");

    private final String words;

    Order(String words) {
        this.words = words;
    }

    @Override
    public String toString() {
        return words;
    }
}
