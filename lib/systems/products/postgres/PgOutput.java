package systems.products.postgres;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import systems.database.Feed;
import systems.database.RowChange;

/** Decodes version 1 of the manual's "Logical Replication Message Formats", for the rows of {@link RowChange}. */
final class PgOutput {
    /** After the type, the flags and the LSN of the commit record. */
    private static final int END_LSN_OFFSET = 10;

    private PgOutput() {}

    static List<Feed.Commit> decode(List<ByteBuffer> messages) {
        Map<Integer, String> tables = new HashMap<>();
        List<Feed.Commit> commits = new ArrayList<>();
        List<RowChange> changes = new ArrayList<>();
        for (ByteBuffer message : messages) {
            char type = (char) message.get();
            switch (type) {
                case 'B' -> changes.clear();
                case 'R' -> tables.put(message.getInt(), tableName(message));
                case 'I' ->
                    changes.add(new RowChange(RowChange.Kind.INSERT, tables.get(message.getInt()), row(message)));
                case 'U' ->
                    changes.add(new RowChange(RowChange.Kind.UPDATE, tables.get(message.getInt()), row(message)));
                case 'D' ->
                    changes.add(RowChange.delete(
                            tables.get(message.getInt()), row(message).id()));
                case 'C' -> commits.add(new Feed.Commit(message.getLong(END_LSN_OFFSET), List.copyOf(changes)));
                default -> throw new IllegalArgumentException("unexpected message of pgoutput: " + type);
            }
        }
        return commits;
    }

    /** The names of the schema and the table each end with a zero byte. */
    private static String tableName(ByteBuffer message) {
        return StandardCharsets.UTF_8.decode(message).toString().split("\0", -1)[1];
    }

    /** No update changes a key, so each message has one tuple. */
    private static RowChange.Row row(ByteBuffer message) {
        message.position(message.position() + Byte.BYTES + Short.BYTES); // the tuple's kind and its column count
        return new RowChange.Row(number(message), number(message), number(message));
    }

    /** Returns 0 for a column without a value. */
    private static long number(ByteBuffer message) {
        if (message.get() != 't') return 0;
        byte[] text = new byte[message.getInt()];
        message.get(text);
        return Long.parseLong(new String(text, StandardCharsets.UTF_8));
    }
}
