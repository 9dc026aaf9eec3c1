package fetchbox;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ledger's file. */
class LedgerDbTest {
    @TempDir Path folder;

    @Test void whatWentWrongIsToldAlsoWhenSqliteHasRolledBackByItself() {
        try (var db = new LedgerDb(folder)) {
            var told = assertThrows(IllegalStateException.class, () -> db.write(() -> {
                db.update("ROLLBACK");
                throw new SQLException("database or disk is full");
            }));
            assertThat(told.getMessage(), containsString("disk is full"));
            assertThat(db.write(() -> db.update("DELETE FROM jobs")), is(0));
        }
    }

    @Test void itWritesAgainAfterAFullDisk() throws SQLException {
        try (var db = new LedgerDb(folder)) {
            LedgerDb.Work<Integer> insert = () -> db.update("INSERT INTO resources VALUES ('job', ?, 0)", "r".repeat(100_000));
            db.first(row -> row.getInt(1), "PRAGMA max_page_count = 1");
            var full = assertThrows(IllegalStateException.class, () -> db.write(insert));
            assertThat(full.getMessage(), containsString("disk is full"));
            db.first(row -> row.getInt(1), "PRAGMA max_page_count = 1000");
            assertThat(db.write(insert), is(1));
        }
    }
}
