package systems.database;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import systems.database.RowChange.Row;

/** Reads a table with or without its indexes, in one snapshot that lasts until it is closed. */
final class TableScans implements AutoCloseable {
    private final Statements sql;
    private final String table;
    private final boolean postgres;

    TableScans(Statements sql, String table) throws SQLException {
        this.sql = sql;
        this.table = table;
        postgres = sql.dialect() == Dialect.POSTGRESQL;
        // a table that PostgreSQL rewrites after the snapshot would look empty, so the lock comes first
        sql.execute(
                postgres
                        ? List.of(
                                "begin isolation level repeatable read",
                                "lock table " + table + " in access share mode",
                                "set local jit = off")
                        : List.of("set transaction isolation level repeatable read", "begin"));
    }

    List<Row> withoutIndex(String condition) throws SQLException {
        if (postgres) plan(false);
        return sql.query(Row.SELECT + table + (postgres ? "" : " use index ()") + " where " + condition, Row::read);
    }

    /** Empty if the server does not use the index, as after a build that failed. */
    Optional<List<Row>> byIndex(String index, String condition) throws SQLException {
        if (postgres) plan(true);
        else if (!sql.query("show index from " + table, row -> row.getString("Key_name"))
                .contains(index)) return Optional.empty();
        String query = Row.SELECT + table + (postgres ? "" : " force index (" + index + ")") + " where " + condition;
        List<String> plan = postgres
                ? sql.query("explain " + query, row -> row.getString(1))
                : sql.query("explain format = traditional " + query, row -> String.valueOf(row.getString("key")));
        if (plan.stream().noneMatch(line -> line.contains(index))) return Optional.empty();
        return Optional.of(sql.query(query, Row::read));
    }

    private void plan(boolean indexes) throws SQLException {
        sql.execute("set local enable_indexscan = %s; set local enable_bitmapscan = %s; set local enable_seqscan = %s"
                .formatted(indexes, indexes, !indexes));
    }

    @Override
    public void close() throws SQLException {
        sql.execute("rollback");
    }
}
