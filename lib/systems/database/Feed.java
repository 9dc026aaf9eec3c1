package systems.database;

import java.sql.SQLException;
import java.util.List;

/** A product's feed of the committed changes of published tables. */
public interface Feed {
    /** A transaction in the feed. Positions are positive, and increase. */
    record Commit(long position, List<RowChange> changes) {}

    /** Statements that start it with one table. Like all lists here, they are safe to repeat. */
    List<String> create(String table);

    /** The statement that adds a table to the publication, or removes it. */
    String publish(String table, boolean published);

    /** Confirms all up to this position, which is 0 at first, and returns the next transactions. */
    List<Commit> readAfter(Statements sql, long position) throws SQLException;

    /** Statements after which all earlier commits can be read. */
    List<String> flush();

    List<String> drop();
}
