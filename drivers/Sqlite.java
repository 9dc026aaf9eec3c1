//DESCRIPTION SQLite: ./jbang run_all.java 801-802 --target sqlite
//DEPS org.xerial:sqlite-jdbc:3.54.1.0

import driver.JdbcEngine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** SQLite in each journal mode that is safe in a crash. Its claims are in docs/systems/library.md. */
public class Sqlite extends JdbcEngine {
    private volatile boolean usesWal;
    private volatile boolean fileConfigured;

    @Override
    public String url() {
        return "jdbc:sqlite:{data}/store.db";
    }

    @Override
    protected void configure(Connection connection, Settings settings) throws SQLException {
        set(connection, "busy_timeout", 200);
        if (!fileConfigured) {
            set(connection, "page_size", settings.choose("page-size", 4096, 512, 1024, 16384));
            set(connection, "auto_vacuum", settings.choose("auto-vacuum", "none", "full", "incremental"));
            fileConfigured = true;
        }
        usesWal = settings.choose("journal", "wal", "rollback").equals("wal");
        if (usesWal) {
            set(connection, "journal_mode", "wal");
            set(connection, "wal_autocheckpoint", settings.choose("checkpoint-pages", 100, 8, 1000));
        } else {
            set(connection, "journal_mode", settings.choose("journal-mode", "delete", "truncate", "persist"));
        }
        set(connection, "journal_size_limit", settings.choose("journal-size-limit", -1, 0, 65536));
        set(connection, "cache_size", settings.choose("cache-pages", 2000, 10, 50));
        set(connection, "mmap_size", settings.choose("mmap-bytes", 0, 1 << 20));
        set(connection, "secure_delete", settings.choose("secure-delete", "off", "on"));
    }

    /** The lowest level that SQLite documents as durable, or for an unsynced write as safe from corruption. */
    @Override
    protected void beforeWrite(Connection connection, boolean sync) throws SQLException {
        if (usesWal) set(connection, "synchronous", sync ? "full" : "normal");
        else set(connection, "synchronous", sync ? "extra" : "full");
    }

    @Override
    protected Map<String, String> maintenanceStatements() {
        Map<String, String> statements = new HashMap<>();
        statements.put("vacuum", "VACUUM");
        statements.put("incremental-vacuum", "PRAGMA incremental_vacuum");
        statements.put("reindex", "REINDEX");
        if (usesWal) {
            statements.put("checkpoint", "PRAGMA wal_checkpoint(PASSIVE)");
            statements.put("checkpoint-full", "PRAGMA wal_checkpoint(FULL)");
            statements.put("checkpoint-restart", "PRAGMA wal_checkpoint(RESTART)");
            statements.put("checkpoint-truncate", "PRAGMA wal_checkpoint(TRUNCATE)");
        }
        return statements;
    }

    @Override
    public void backupTo(Path folder) throws Exception {
        String file = Files.createDirectory(folder).resolve("store.db").toString();
        executePooled("VACUUM INTO '" + file.replace("'", "''") + "'");
    }

    private void set(Connection connection, String pragma, Object value) throws SQLException {
        execute(connection, "PRAGMA " + pragma + " = " + value);
    }
}
