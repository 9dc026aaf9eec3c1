package systems.database.planted;

import java.util.List;
import java.util.Map;
import kit.SeededDefect;

/** What can be broken by {@code --defect NAME}: settings that a server should not have, or requests and answers falsified on their way. It names clauses, or cases. */
public enum Defect {
    LEVEL_IGNORED("7, 8, 10", "each transaction runs at read committed, whatever it asked for"),
    SNAPSHOT_ONLY(
            "10",
            "a serializable transaction runs at repeatable read",
            "isolation level serializable",
            "isolation level repeatable read"),
    COMMITS_EACH_STATEMENT(
            "3, 6, 13, 14, 15, 18, 23",
            "each statement is committed at once, and nothing is rolled back",
            "set local ",
            "set "),
    COMMIT_LOST("1, 11, 12, 21, 26", "every fourth commit is acknowledged and rolled back"),
    ALL_REFUSED("501, 502, 503, 510", "every commit is refused"),
    WRITES_IGNORED("1, 12", "every insert, update and delete is acknowledged and undone"),
    WRITES_REFUSED("1, 12", "every insert, update and delete fails"),
    READS_MISSED("9", "each fourth reader finds no rows of lists and registers"),
    READS_NOTHING(
            "2, 11, 511",
            "a reader finds no rows of lists and registers",
            " where name = ?",
            " where name = ? and 1 = 0"),
    NO_UNIQUE_KEYS("4, 24", "a unique key is none", " primary key", ""),
    ERRORS_UNNAMED("4, 5", "errors have no SQLSTATE"),
    LOCKED_ROWS_TAKEN("14", "FOR UPDATE SKIP LOCKED is left out", " for update skip locked", ""),
    NUMBERS_GO_BACK(
            "15", "now and then a number is read that is older", "select n from", "select n - 2 * mod(n, 7) from"),
    SCHEMA_STAYS(
            "16",
            "the schema of a case is not dropped",
            "drop schema if exists",
            "comment on schema public is null; --"),
    OTHERS_CLEARED(
            "16",
            "a case that ends also empties a table of others",
            "drop schema if exists",
            "do $$ declare t text; begin for t in select schemaname || '.theirs' from pg_tables where tablename ="
                    + " 'theirs' loop execute 'delete from ' || t; end loop; end $$; drop schema if exists"),
    CHANGE_ALTERS_VALUES(
            "21",
            "a column that gets a wider type gets other values, too",
            "type bigint",
            "type bigint using amount + 1"),
    CHANGE_IN_TWO_STEPS(
            "21",
            "a column gets another type by two commits",
            "alter column amount type bigint",
            "add half int; set search_path from current; commit; do 'begin perform pg_sleep(2); end'; begin; "
                    + "alter table items drop half, alter column amount type bigint"),
    ORDERS_DROPPED(
            "19, 23",
            "each tenth order is not stored",
            "orders values (?)",
            "orders select id from (select ? as id) one where id % 10 > 0"),
    COPIES_DIFFER(
            "18, 23",
            "each server sorts rows otherwise",
            " order by id",
            " order by md5(id || '/' || inet_server_port())"),
    FAILOVER_MISSED("20", "a subscriber stays with a dead publisher", "feed connection '", "feed disable; -- '"),
    CHANGE_SKIPPED("21", "a column is not added", "add column flag int not null default 7", "alter note drop default"),
    INDEX_LACKS_ROWS("22", "an index lacks each tenth row", "where code >= 0", "where code >= 0 and code % 10 > 0"),
    IDS_GO_BACK(
            "24",
            "a table gives out its first id again",
            "insert into tickets (note) values ('new')",
            "insert into tickets (id, note) values (1, 'new')"),
    FEED_STALLS("18, 20", "a subscriber applies nothing", Map.of("max_logical_replication_workers", "0")),
    SLOT_NOT_COPIED("20", "a replica does not copy the slots of its primary", Map.of("sync_replication_slots", "off")),
    NEVER_SYNCED("25", "the server never calls fsync", Map.of("fsync", "off")),
    DEADLOCK_STAYS("5", "a deadlock lasts for a minute", Map.of("deadlock_timeout", "60s")),
    ANSWERS_EARLY("17", "a commit is acknowledged before it is on the disk", Map.of("synchronous_commit", "off")),
    REPLICA_LATE("15", "a replica repeats everything a minute later", Map.of("recovery_min_apply_delay", "60s"));

    private final String breaks;
    private final String text;
    /** Words of a statement, and what goes to the server in their place; none where nothing is replaced. */
    final List<String> replaced;

    private final Map<String, String> settings;

    Defect(String breaks, String text, String... replaced) {
        this(breaks, text, Map.of(), replaced);
    }

    Defect(String breaks, String text, Map<String, String> settings, String... replaced) {
        this.breaks = breaks;
        this.text = text;
        this.replaced = List.of(replaced);
        this.settings = settings;
    }

    /** In the words of PostgreSQL. */
    public Map<String, String> settings() {
        return settings;
    }

    /** All that can be planted in the system of this name. */
    public static List<SeededDefect> all(String system) {
        return SeededDefect.of(system, values(), d -> d.breaks, d -> d.text);
    }
}
