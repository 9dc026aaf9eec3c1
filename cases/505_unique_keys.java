///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Of many who insert the same unique key at the same time exactly one is committed, at each level.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN UniqueKeys
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick
//CLAUSES 4
//TIMEOUT 240

import static org.hamcrest.Matchers.*;
import static systems.database.Outcome.COMMITTED;
import static systems.database.Outcome.DUPLICATE;
import static systems.database.Outcome.REFUSED;

import history.transactions.Level;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import kit.Case;
import systems.Database;
import systems.database.DatabaseCluster;

class UniqueKeys {
    static void main(String[] args) {
        Case.run(args, UniqueKeys::check);
    }

    private static final int CLIENTS = 6;
    private static final int SEATS = 30;
    private final Case c;
    private final DatabaseCluster database;

    UniqueKeys(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = new UniqueKeys(c, database);
            for (Level level : List.of(Level.READ_COMMITTED, Level.REPEATABLE_READ, Level.SERIALIZABLE))
                c.step("each seat is sold once, at " + level, () -> run.race(level));
        }
    }

    /** All want the first seat, then all want the second one. */
    void race(Level level) {
        String table = "seats_" + level.ordinal();
        database.session().prepare("create table " + table + " (seat int primary key)");
        Map<Integer, List<String>> told = new ConcurrentHashMap<>();
        database.crowd(CLIENTS, SEATS, (session, seat, random) -> {
                    var outcome = session.transact(level, t -> t.update("insert into " + table + " values (?)", seat));
                    told.computeIfAbsent(seat, s -> new CopyOnWriteArrayList<>())
                            .add(outcome.said());
                })
                .await();
        Map<Integer, Integer> buyers = new TreeMap<>();
        told.forEach((seat, all) -> buyers.put(seat, Collections.frequency(all, COMMITTED)));
        buyers.values().removeIf(count -> count == 1);
        c.check("seats.with-none-or-several-buyers", buyers, is(anEmptyMap()));
        c.check(
                "seats.others-hear-why",
                told.values().stream().flatMap(List::stream).distinct().toList(),
                everyItem(is(oneOf(COMMITTED, DUPLICATE, REFUSED))));
    }
}
