///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Of transactions that wait for each other one is refused within the bound, and the others go on.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN Deadlock
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick
//CLAUSES 5
//TIMEOUT 240

import static org.hamcrest.Matchers.*;
import static systems.database.Outcome.COMMITTED;
import static systems.database.Outcome.REFUSED;

import history.transactions.Level;
import java.util.List;
import java.util.stream.Stream;
import kit.Case;
import systems.Database;
import systems.database.Actor;
import systems.database.DatabaseCluster;
import systems.database.Story;

class Deadlock {
    static void main(String[] args) {
        Case.run(args, Deadlock::check);
    }

    private final Case c;
    private final DatabaseCluster database;

    Deadlock(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = new Deadlock(c, database);
            c.step("two wait for each other", () -> run.circle("two", 2));
            c.step("four wait in a circle", () -> run.circle("four", 4));
        }
    }

    /** Each has written one row, and wants that of the next one. */
    void circle(String id, int count) {
        Story story = database.story(Level.READ_COMMITTED);
        Actor[] actors = Stream.generate(story::begin).limit(count).toArray(Actor[]::new);
        for (int i = 0; i < count; i++) actors[i].write("row" + i);
        for (int i = 0; i < count; i++) actors[i].write("row" + (i + 1) % count);
        for (Actor actor : actors) actor.commit();
        c.checkWithin(database.bounds().deadlock(), id + ".one-is-refused", story::ends, is(ends(count)));
    }

    private static List<String> ends(int count) {
        return Stream.concat(Stream.generate(() -> COMMITTED).limit(count - 1), Stream.of(REFUSED))
                .toList();
    }
}
