package systems.products.postgres;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.replication.LogSequenceNumber;
import systems.database.Feed;
import systems.database.Statements;

/** A publication and a logical slot of the same name, decoded by pgoutput as for a subscriber. */
record PostgresFeed(String name) implements Feed {
    private static final int MAX_MESSAGES = 20_000;

    @Override
    public List<String> create(String table) {
        List<String> statements = new ArrayList<>(drop());
        statements.add("create publication " + name + " for table " + table);
        statements.add("select pg_create_logical_replication_slot('" + name + "', 'pgoutput')");
        return statements;
    }

    @Override
    public String publish(String table, boolean published) {
        return "alter publication " + name + (published ? " add table " : " drop table ") + table;
    }

    /** A crash may set the slot back, so each read confirms its position again. */
    @Override
    public List<Commit> readAfter(Statements sql, long position) throws SQLException {
        if (position > 0)
            sql.execute("select pg_replication_slot_advance('%s', '%s')"
                    .formatted(name, LogSequenceNumber.valueOf(position).asString()));
        String peek = "select data from pg_logical_slot_peek_binary_changes('" + name + "', null, " + MAX_MESSAGES
                + ", 'proto_version', '1', 'publication_names', '" + name + "')";
        return PgOutput.decode(sql.query(peek, row -> ByteBuffer.wrap(row.getBytes(1))));
    }

    /** Only flushed WAL is decoded. */
    @Override
    public List<String> flush() {
        return List.of("set synchronous_commit = on", "select pg_logical_emit_message(true, 'flush', '')");
    }

    @Override
    public List<String> drop() {
        return List.of(
                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = '" + name + "'",
                "drop publication if exists " + name);
    }
}
