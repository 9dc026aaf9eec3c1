///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION PostgreSQL 17.4 keeps rows from the subscribers of a table that was published while a transaction wrote to it; 17.5 sends them.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN PostgresUnpublishedRows
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS quick published-bugs

import history.transactions.Level;
import java.util.List;
import java.util.Optional;
import kit.Case;
import systems.Database;
import systems.database.Actor;
import systems.database.DatabaseCluster;
import systems.database.Session;
import systems.database.Story;
import systems.published.Releases;

/** Source: https://www.mail-archive.com/pgsql-hackers@lists.postgresql.org/msg192952.html, on lost data. */
class PostgresUnpublishedRows {
    static void main(String[] args) {
        Case.run(args, PostgresUnpublishedRows::check);
    }

    /** The inserts that a subscriber of the publication is sent; pgoutput begins each with an I. */
    private static final String SENT = """
        select (select count(*) from pg_logical_slot_get_binary_changes('readers', null, null,
            'proto_version', '1', 'publication_names', 'orders') where get_byte(data, 0) = ascii('I'))\
        """;

    static void check(Case c) {
        new Releases("17.4.0", "17.5.0").judge(c, run -> {
            try (var database = Database.cluster(c)
                    .postgres(run.release())
                    .setting("wal_level", "logical")
                    .start()) {
                return neverSent(database);
            }
        });
    }

    private static Optional<String> neverSent(DatabaseCluster database) {
        Session shop = database.session();
        shop.prepare("create table sold (id int primary key)", "create publication orders");
        shop.ask("select 1 from pg_create_logical_replication_slot('readers', 'pgoutput')");
        Story story = database.story(Level.READ_COMMITTED);
        Actor open = story.begin().does(t -> t.update("insert into sold values (1)"));
        shop.prepare("alter publication orders add table sold");
        open.does(t -> t.update("insert into sold values (2)")).commit();
        for (int id : List.of(3, 4)) shop.prepare("insert into sold values (" + id + ")");
        long sent = shop.numbers(SENT).getFirst();
        return sent >= 2
                ? Optional.empty()
                : Optional.of("of two rows that were written after all this, subscribers are sent " + sent);
    }
}
