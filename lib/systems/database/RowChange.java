package systems.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import search.Choices;

/** An insert, update or delete, with the row that it leaves. A deleted row has only its id. */
public record RowChange(Kind kind, String table, Row row) {
    static final String COLUMNS = "(id bigint primary key, code bigint not null, version bigint not null)";

    public enum Kind {
        INSERT,
        UPDATE,
        DELETE
    }

    /**
     * A row of the schema and feed workloads.
     *
     * @param id unique among the tables of a workload
     * @param code unique, for secondary indexes
     * @param version the transaction that wrote it; in no index, so that some updates leave the indexes alone
     */
    public record Row(long id, long code, long version) {
        static final String SELECT = "select id, code, version from ";

        static Row read(ResultSet row) throws SQLException {
            return new Row(row.getLong(1), row.getLong(2), row.getLong(3));
        }
    }

    public static RowChange delete(String table, long id) {
        return new RowChange(Kind.DELETE, table, new Row(id, 0, 0));
    }

    Optional<Row> after() {
        return kind == Kind.DELETE ? Optional.empty() : Optional.of(row);
    }

    @Override
    public String toString() {
        return Choices.word(kind) + " of " + (kind == Kind.DELETE ? "id " + row.id() : row) + " in " + table;
    }
}
