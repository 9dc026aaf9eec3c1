///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Money is moved between accounts all the time, and whoever adds them up finds the same sum.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN BankAccounts
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick
//CLAUSES 7 8
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import history.transactions.Level;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListSet;
import kit.Case;
import systems.Database;
import systems.database.DatabaseCluster;
import systems.database.Session;

class BankAccounts {
    static void main(String[] args) {
        Case.run(args, BankAccounts::check);
    }

    private static final int CLIENTS = 5;
    private static final int TURNS = 60;
    private static final int ACCOUNTS = 6;
    private static final long EACH = 1000;
    private static final String SUM = "select sum(balance) from accounts";
    private static final String BALANCE = "select balance from accounts where id = ?";
    private static final String SET = "update accounts set balance = ? where id = ?";
    private final Case c;
    private final DatabaseCluster database;
    private final Set<Long> sums = new ConcurrentSkipListSet<>();

    BankAccounts(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = new BankAccounts(c, database);
            database.session().prepare("create table accounts (id int primary key, balance bigint not null)");
            for (Level level : List.of(Level.REPEATABLE_READ, Level.SERIALIZABLE))
                c.step("money is moved and added up, at " + level, () -> run.trade(level));
        }
    }

    void trade(Level level) {
        String id = level.toString().replace(' ', '-');
        try (Session session = database.session()) {
            session.prepare("delete from accounts");
            for (int i = 0; i < ACCOUNTS; i++) session.prepare("insert into accounts values (" + i + ", " + EACH + ")");
            sums.clear();
            database.crowd(CLIENTS, TURNS, (client, turn, random) -> {
                        if (turn % 3 == 0) sum(client, level);
                        else move(client, level, random);
                    })
                    .await();
            sums.addAll(session.numbers(SUM));
            c.check(
                    id + ".no-other-sum",
                    sums.stream().filter(sum -> sum != ACCOUNTS * EACH).toList(),
                    is(empty()));
        }
    }

    /** What was read counts once the transaction is committed. */
    private void sum(Session client, Level level) {
        long[] read = new long[1];
        if (client.transact(level, t -> read[0] = t.number(SUM)).isCommitted()) sums.add(read[0]);
    }

    /** As programs do that compute in their own memory. */
    private static void move(Session client, Level level, SplittableRandom random) {
        int from = random.nextInt(ACCOUNTS);
        int to = (from + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
        long amount = random.nextLong(1, 100);
        client.transact(level, t -> {
            long balance = t.number(BALANCE, from);
            long other = t.number(BALANCE, to);
            t.update(SET, balance - amount, from);
            t.update(SET, other + amount, to);
        });
    }
}
