package systems.database;

import history.transactions.Ending;
import java.sql.SQLException;
import java.util.Locale;

/**
 * How a transaction ended, as its client was told.
 *
 * @param state SQLSTATE of the error; empty without one
 */
public record Outcome(Ending ending, String state, String message) {
    /** The words of {@link #said} for the usual ends. */
    public static final String COMMITTED = "committed";

    public static final String REFUSED = "refused";
    public static final String DUPLICATE = "duplicate";

    private static final String REFUSAL_CLASS = "40";
    private static final String CONSTRAINT_CLASS = "23";
    /** ER_CHECKREAD, by which MariaDB refuses with innodb_snapshot_isolation=ON; its SQLSTATE is that of any error. */
    private static final int CHANGED_SINCE_READ = 1020;

    private static final String SERIALIZATION_FAILURE = "40001";

    static Outcome of(Ending ending) {
        return new Outcome(ending, "", "");
    }

    static Outcome of(Ending ending, SQLException e) {
        String state = e.getErrorCode() == CHANGED_SINCE_READ ? SERIALIZATION_FAILURE : e.getSQLState();
        return new Outcome(ending, state == null ? "" : state, "" + e.getMessage());
    }

    public boolean isCommitted() {
        return ending == Ending.COMMITTED;
    }

    history.linear.Outcome ofOperation() {
        return switch (ending) {
            case COMMITTED -> history.linear.Outcome.OK;
            case ROLLED_BACK -> history.linear.Outcome.REJECTED;
            case UNKNOWN -> history.linear.Outcome.UNKNOWN;
        };
    }

    /** In a word where the contract has one, else with the server's own words. */
    public String said() {
        if (isCommitted()) return COMMITTED;
        if (ending == Ending.ROLLED_BACK && state.startsWith(REFUSAL_CLASS)) return REFUSED;
        if (ending == Ending.ROLLED_BACK && state.startsWith(CONSTRAINT_CLASS)) return DUPLICATE;
        String words = ending.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return state.isEmpty() && message.isEmpty() ? words : words + ", " + state + ": " + message.strip();
    }

    @Override
    public String toString() {
        return said();
    }
}
