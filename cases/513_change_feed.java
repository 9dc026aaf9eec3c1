///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A subscriber gets each committed change, whole and in order, while it and its publisher are killed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN ChangeFeed
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS feeds faults
//CLAUSES 18 feed.* order-and-invoice.* rolled-back.* 19 commits.*
//TIMEOUT 400

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import history.transactions.Level;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kit.Case;
import systems.Database;
import systems.database.DatabaseCluster;
import systems.database.Orders;
import systems.database.Session;

/** The feed is PostgreSQL's logical replication, or the binary log of MariaDB and MySQL. */
class ChangeFeed {
    static void main(String[] args) {
        Case.run(args, ChangeFeed::check);
    }

    private static final int KEYS = 20;
    private static final int LOOKS = 8;
    private static final String STOCK = "select concat(id, '=', n) from stock order by id";
    private final Case c;
    private final DatabaseCluster publisher;
    private final DatabaseCluster subscriber;

    private ChangeFeed(Case c, DatabaseCluster publisher) {
        this.c = c;
        this.publisher = publisher;
        var tables = Stream.concat(Stream.of("stock (id int primary key, n bigint not null)"), Orders.TABLES.stream());
        subscriber = c.settingUp(() -> publisher.subscriber(tables.toList()));
    }

    static void check(Case c) {
        try (var publisher = Database.cluster(c).withChangeFeed().start()) {
            var run = new ChangeFeed(c, publisher);
            var orders = new Orders(c, publisher);
            var stock = publisher.crowd(1, Integer.MAX_VALUE, ChangeFeed::changeStock);
            c.step("the subscriber is read while clients write", () -> run.across(orders, List.of()));
            c.step("the publisher is killed", () -> run.across(orders, List.of(publisher)));
            c.step("the subscriber is killed", () -> run.across(orders, List.of(run.subscriber)));
            c.step("both are killed", () -> run.across(orders, List.of(publisher, run.subscriber)));
            c.step("the clients stop, and both have the same rows", () -> {
                stock.stop();
                orders.stop();
                run.follows(orders);
                List<Object> rows = publisher.session().ask(STOCK);
                Session reader = run.subscriber.session();
                c.checkWithin(
                        publisher.bounds().fed(), "feed.has-updates-and-deletes", () -> reader.ask(STOCK), is(rows));
            });
        }
    }

    /** Orders are only inserted. Here rows also change their value or their key, and go. */
    private static void changeStock(Session session, int turn, SplittableRandom random) {
        int id = random.nextInt(KEYS);
        session.transact(Level.READ_COMMITTED, t -> {
            switch (random.nextInt(5)) {
                case 0 -> t.update("delete from stock where id = ?", id);
                case 1 -> t.update("update stock set n = n + 1 where id >= ?", id);
                case 2 -> t.update("update stock set id = ? where id = ?", random.nextInt(KEYS), id);
                default -> t.update("insert into stock values (?, ?)", id, turn);
            }
        });
    }

    private void across(Orders orders, List<DatabaseCluster> servers) {
        orders.awaitMore();
        servers.forEach(DatabaseCluster::kill);
        servers.forEach(DatabaseCluster::restart);
        orders.awaitMore();
        follows(orders);
    }

    private void follows(Orders orders) {
        var owed = orders.acknowledged();
        c.requireWithin(
                publisher.bounds().fed(),
                "feed.has-what-was-committed",
                () -> Orders.missing(subscriber, owed),
                is(empty()));
        for (int i = 0; i < LOOKS; i++) orders.judgeMoment(subscriber);
    }
}
