///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION An index that PostgreSQL 12.3 builds beside a prepared transaction misses what that one wrote, so that a unique column has a value twice. 12.6 waits.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN PostgresIndexMisses
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS quick published-bugs

import history.transactions.Level;
import java.util.Optional;
import kit.Case;
import systems.Database;
import systems.database.Actor;
import systems.database.DatabaseCluster;
import systems.database.Story;
import systems.published.Releases;

/** Source: https://www.postgresql.org/docs/release/12.6/, "Fix CREATE INDEX CONCURRENTLY to wait for concurrent prepared transactions". */
class PostgresIndexMisses {
    static void main(String[] args) {
        Case.run(args, PostgresIndexMisses::check);
    }

    static void check(Case c) {
        new Releases("12.3.0", "12.6.0").judge(c, run -> {
            try (var database = Database.cluster(c)
                    .postgres(run.release())
                    .setting("max_prepared_transactions", "5")
                    .start()) {
                return soldTwice(database);
            }
        });
    }

    private static Optional<String> soldTwice(DatabaseCluster database) {
        var box = database.session();
        box.prepare("create table sold (seat text)");
        Story story = database.story(Level.READ_COMMITTED);
        Actor first = story.begin().does(t -> t.update("insert into sold values ('12A')"));
        Actor index = story.begin().alone("create unique index concurrently once on sold (seat)");
        first.does(t -> t.update("prepare transaction 'sale'"));
        index.rest();
        first.alone("commit prepared 'sale'");
        index.rest();
        story.begin().does(t -> t.update("insert into sold values ('12A')")).commit();
        long sold = box.numbers("select count(*) from sold").getFirst();
        return sold == 1
                ? Optional.empty()
                : Optional.of("a seat is sold " + sold + " times, though a unique index is on it");
    }
}
