///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Clients that commit, fail, give up or die leave no open file, thread, memory or temporary file behind.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN DatabaseLeaks
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS leaks
//CLAUSES 27 equal-work.*
//TIMEOUT 420

import history.transactions.Level;
import kit.Case;
import systems.Database;
import systems.database.DatabaseCluster;
import systems.database.Session;

class DatabaseLeaks {
    static void main(String[] args) {
        Case.run(args, DatabaseLeaks::check);
    }

    private static final Level LEVEL = Level.READ_COMMITTED;
    private static final Session.Work COUNT = t -> t.update("update counts set n = n + 1 where id = 1");

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            database.session()
                    .prepare("create table counts (id int primary key, n int)", "insert into counts values (1, 0)");
            c.step("new clients, again and again", () -> database.judgeLeaks(() -> turn(database)));
        }
    }

    private static void turn(DatabaseCluster database) {
        try (Session dying = database.session()) {
            dying.die(LEVEL, COUNT);
        }
        try (Session session = database.session()) {
            session.transact(LEVEL, COUNT);
            session.giveUp(LEVEL, COUNT);
            session.transact(LEVEL, t -> t.update("insert into counts values (1, 0)"));
        }
    }
}
