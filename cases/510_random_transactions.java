///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Random transactions of many clients at a time, on few rows: at each level, what they read can be explained as it promises.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN RandomTransactions
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS random
//GATE include-random
//CLAUSES 1 7 repeatable-read.is-kept 9 repeatable-read.is-kept 10 serializable.is-kept 11 repeatable-read.is-kept
//TIMEOUT 240

import static history.transactions.Isolated.isolated;
import static org.hamcrest.Matchers.*;

import history.files.SavedTransactions;
import history.transactions.Ending;
import history.transactions.Level;
import history.transactions.Order;
import history.transactions.TransactionRecorder;
import java.sql.SQLException;
import java.util.SplittableRandom;
import kit.Case;
import systems.Database;
import systems.database.Attempt;
import systems.database.DatabaseCluster;

class RandomTransactions {
    static void main(String[] args) {
        Case.run(args, RandomTransactions::check);
    }

    private static final int CLIENTS = 8;
    private static final int TURNS = 50;
    private static final int ROWS = 5;
    private static final int MOST = 5;
    private final Case c;
    private final DatabaseCluster database;

    RandomTransactions(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = new RandomTransactions(c, database);
            c.step("at read committed", () -> run.mix("read-committed", Level.READ_COMMITTED, Order.FREE));
            c.step(
                    "at repeatable read, and in the order of time",
                    () -> run.mix("repeatable-read", Level.REPEATABLE_READ, Order.REAL_TIME));
            c.step("at serializable", () -> run.mix("serializable", Level.SERIALIZABLE, Order.FREE));
        }
    }

    void mix(String id, Level level, Order order) {
        var recorder = new TransactionRecorder();
        database.crowd(
                        CLIENTS,
                        TURNS,
                        (session, turn, random) -> session.transact(level, recorder, t -> some(t, id, random)))
                .await();
        var history = recorder.transactions();
        long committed =
                history.stream().filter(t -> t.ending() == Ending.COMMITTED).count();
        c.note(committed + " of " + history.size() + " transactions committed");
        c.check(id + ".is-kept", SavedTransactions.judge(c, history, level, order), isolated());
        c.check(id + ".somebody-commits", committed, greaterThan(0L));
    }

    /** One to five steps, each on a row that others use, too. */
    private static void some(Attempt t, String id, SplittableRandom random) throws SQLException {
        for (int i = random.nextInt(MOST); i >= 0; i--) {
            String row = id + random.nextInt(ROWS);
            switch (random.nextInt(6)) {
                case 0, 1 -> t.append(row);
                case 2 -> t.write(row + "r");
                case 3 -> t.read(row + "r");
                default -> t.list(row);
            }
        }
    }
}
