package driver;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The table of a {@link JdbcEngine}, in portable SQL. Each row has a hash of its value, in a secondary index. */
record JdbcTable(Connection connection) {
    /** Each step is repeatable, since a crash may come between them. The value's length is Derby's limit. */
    void create(JdbcDialect dialect) throws SQLException {
        dialect.createIfAbsent(
                connection,
                "TABLE",
                "entries (k VARCHAR(255) NOT NULL PRIMARY KEY, digest INTEGER NOT NULL, v VARCHAR(32672) NOT NULL)");
        dialect.createIfAbsent(connection, "INDEX", "entries_by_digest ON entries (digest, k)");
    }

    void put(String key, String value) throws SQLException {
        if (update("UPDATE entries SET digest = ?, v = ? WHERE k = ?", value.hashCode(), value, key) == 0)
            update("INSERT INTO entries (k, digest, v) VALUES (?, ?, ?)", key, value.hashCode(), value);
    }

    void delete(String key) throws SQLException {
        update("DELETE FROM entries WHERE k = ?", key);
    }

    String get(String key) throws SQLException {
        var rows = query("SELECT k, v FROM entries WHERE k = ?", key);
        if (rows.size() > 1) throw new SQLException("the primary key " + key + " has " + rows.size() + " rows");
        return rows.isEmpty() ? null : rows.getFirst().getValue();
    }

    List<Map.Entry<String, String>> scan(String from, String to) throws SQLException {
        return query("SELECT k, v FROM entries WHERE k >= ? AND k < ? ORDER BY k", from, to);
    }

    /** Compares the rows with the result of a query that the index covers. */
    void verifyIndex() throws SQLException {
        Map<String, String> digests = new TreeMap<>();
        for (var row : query("SELECT k, v FROM entries")) {
            if (digests.put(row.getKey(), String.valueOf(row.getValue().hashCode())) != null)
                throw new SQLException("the table has the key " + row.getKey() + " twice");
        }
        for (var row : query("SELECT k, digest FROM entries WHERE digest >= ? ORDER BY digest, k", Integer.MIN_VALUE)) {
            if (!digests.remove(row.getKey(), row.getValue()))
                throw new SQLException("the index entry of " + row.getKey() + " matches no row of the table");
        }
        if (!digests.isEmpty())
            throw new SQLException(
                    "the index lacks the key " + digests.keySet().iterator().next());
    }

    /** Runs a statement that fails or returns a row if it finds damage. */
    void verifyWith(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) return;
            try (ResultSet rows = statement.getResultSet()) {
                if (rows.next()) throw new SQLException("the integrity check reports: " + rows.getString(1));
            }
        }
    }

    private int update(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    private List<Map.Entry<String, String>> query(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                List<Map.Entry<String, String>> entries = new ArrayList<>();
                while (rows.next()) entries.add(Map.entry(rows.getString(1), rows.getString(2)));
                return entries;
            }
        }
    }

    private static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) statement.setObject(i + 1, parameters[i]);
    }
}
