package systems.database;

import java.sql.SQLException;
import java.util.Set;
import kit.SetupError;

/** What hinders a case from using a database that was named by {@code --at}, with what helps. */
final class Refusal {
    private static final String CONNECTION_CLASS = "08";
    private static final String LOGIN_CLASS = "28";
    /** Such as by the driver, which was given no password. */
    private static final String REJECTED = "08004";

    private static final String NO_DATABASE = "3D000";
    /** Appendix A of PostgreSQL's manual: insufficient_privilege, too_many_connections. */
    private static final String NO_RIGHT = "42501";

    private static final String NO_ROOM = "53300";
    /** ER_(DBACCESS, TABLEACCESS, SPECIFIC_ACCESS)_DENIED_ERROR of MariaDB and MySQL, whose SQLSTATEs tell less. */
    private static final Set<Integer> NO_RIGHTS = Set.of(1044, 1142, 1227);
    /** ER_CON_COUNT_ERROR, ER_TOO_MANY_USER_CONNECTIONS, ER_USER_LIMIT_REACHED. */
    private static final Set<Integer> NO_ROOMS = Set.of(1040, 1203, 1226);

    private Refusal() {}

    static SetupError of(Address address, SQLException e) {
        String state = e.getSQLState() == null ? "" : e.getSQLState();
        String why = ("" + e.getMessage()).strip() + remedy(address, state, e.getErrorCode());
        return new SetupError("--at " + address + " cannot be used: " + why, e);
    }

    /** Empty where the server's own words must do. */
    private static String remedy(Address address, String state, int number) {
        if (state.equals(NO_ROOM) || NO_ROOMS.contains(number))
            return "; a case opens up to 20 connections: let the user have as many";
        if (state.startsWith(LOGIN_CLASS) || state.equals(REJECTED))
            return "; set the variables DATABASE_USER and DATABASE_PASSWORD";
        if (state.startsWith(CONNECTION_CLASS))
            return "; is a server running there, and does it listen on this address?";
        if (state.equals(NO_DATABASE))
            return "; there is no such database: the URL ends with the name of one that is there";
        if (!state.equals(NO_RIGHT) && !NO_RIGHTS.contains(number)) return "";
        return "; the user " + (address.user().isEmpty() ? "of this process" : address.user())
                + " needs the right to make a schema there, such as by GRANT CREATE ON DATABASE, or GRANT ALL ON"
                + " `casebook\\_%`.* of MariaDB and MySQL";
    }
}
