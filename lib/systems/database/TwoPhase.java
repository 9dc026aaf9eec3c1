package systems.database;

import java.util.List;

/** The statements of two-phase commit: PostgreSQL's prepared transactions, or XA. */
record TwoPhase(Dialect dialect) {
    private boolean isXa() {
        return dialect == Dialect.MYSQL;
    }

    String begin(String name) {
        return isXa() ? "xa start '" + name + "'" : "begin";
    }

    List<String> prepare(String name) {
        return isXa()
                ? List.of("xa end '" + name + "'", "xa prepare '" + name + "'")
                : List.of("prepare transaction '" + name + "'");
    }

    String decide(String name, boolean commits) {
        String verb = commits ? "commit" : "rollback";
        return (isXa() ? "xa " + verb : verb + " prepared") + " '" + name + "'";
    }

    /** Finds the names of the prepared transactions, in the column {@code data}. */
    String list() {
        return isXa() ? "xa recover" : "select gid as data from pg_prepared_xacts";
    }
}
