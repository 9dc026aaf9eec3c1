package systems.database;

import static kit.FailureKind.safety;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import com.google.common.collect.Sets;
import history.transactions.Ending;
import history.transactions.Level;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import kit.Case;
import kit.Few;

/**
 * Clients write orders, each with its invoice, without a pause, and roll some back. The orders that must be there are
 * known at any time: after a crash, on a subscriber, or in a backup.
 */
public final class Orders {
    public static final List<String> TABLES =
            List.of("orders (id bigint primary key)", "invoices (id bigint primary key)");
    private static final int CLIENTS = 6;
    private static final int TIMES = 3;
    private static final int COMMITS_BETWEEN = 100;
    private static final int GIVEN_UP_OF = 5;
    private final Case c;
    private final DatabaseCluster database;
    private final AtomicLong numbers = new AtomicLong();
    private final Set<Long> acknowledged = new ConcurrentSkipListSet<>();
    private final Set<Long> rolledBack = new ConcurrentSkipListSet<>();
    /** For each order, one that was acknowledged before it began. */
    private final Map<Long, Long> earlier = new ConcurrentHashMap<>();

    private volatile Long latest;
    private final Crowd crowd;

    /** The rows of both tables at one moment. */
    private record Rows(Set<Long> orders, Set<Long> invoices) {}

    /** The clients begin at once; the database has the {@link #TABLES}. */
    public Orders(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
        crowd = database.crowd(CLIENTS, Integer.MAX_VALUE, this::order);
    }

    /** Makes the tables, and lets the clients begin. */
    public static Orders in(Case c, DatabaseCluster database) {
        database.session()
                .prepare(TABLES.stream().map(table -> "create table " + table).toArray(String[]::new));
        return new Orders(c, database);
    }

    /** Clients write while the server goes down three times and starts again; then the rows are judged. */
    public static void judgeAcross(Case c, DatabaseCluster database, String what, Runnable down) {
        Orders orders = in(c, database);
        for (int i = 1; i <= TIMES; i++) {
            c.step(what + " " + i + " of " + TIMES, () -> {
                orders.awaitMore();
                down.run();
                database.restart();
            });
        }
        c.step("what is there", () -> {
            orders.awaitMore();
            orders.stop();
            c.check("acknowledged.is-there", missing(database, orders.acknowledged()), safety(is(empty())));
            orders.judgeWhole(rows(database));
        });
    }

    private void order(Session session, int turn, SplittableRandom random) {
        long id = numbers.incrementAndGet();
        earlier.compute(id, (_, _) -> latest);
        Session.Work work = t -> {
            t.update("insert into orders values (?)", id);
            t.update("insert into invoices values (?)", id);
        };
        Outcome outcome = random.nextInt(GIVEN_UP_OF) == 0
                ? session.giveUp(Level.READ_COMMITTED, work)
                : session.transact(Level.READ_COMMITTED, work);
        if (outcome.isCommitted()) acknowledged.add(latest = id);
        if (outcome.ending() == Ending.ROLLED_BACK) rolledBack.add(id);
    }

    /** Waits for a hundred more commits. */
    public void awaitMore() {
        int wanted = acknowledged.size() + COMMITS_BETWEEN;
        crowd.until(COMMITS_BETWEEN + " more commits", database.bounds().ready(), () -> acknowledged.size() >= wanted);
    }

    public void stop() {
        crowd.stop();
        c.note(acknowledged.size() + " commits were acknowledged, " + rolledBack.size() + " transactions rolled back,"
                + " and " + (numbers.get() - acknowledged.size() - rolledBack.size()) + " got no answer");
    }

    /** The orders that were acknowledged so far. */
    public Set<Long> acknowledged() {
        return new TreeSet<>(acknowledged);
    }

    /** The first of these orders that a database lacks. */
    public static List<String> missing(DatabaseCluster from, Set<Long> owed) {
        return Few.of(new TreeSet<>(Sets.difference(owed, rows(from).orders())));
    }

    /** Checks that a copy shows the database as it was at some moment: whole transactions, in the order of commits. */
    public void judgeMoment(DatabaseCluster copy) {
        Rows rows = rows(copy);
        judgeWhole(rows);
        List<String> early = rows.orders().stream()
                .filter(id -> !rows.orders().contains(earlier.getOrDefault(id, id)))
                .map(id -> id + " without " + earlier.get(id) + ", which was acknowledged before it began")
                .toList();
        c.check("commits.come-in-order", Few.of(early), safety(is(empty())));
    }

    private void judgeWhole(Rows rows) {
        Set<Long> halves = new TreeSet<>(Sets.symmetricDifference(rows.orders(), rows.invoices()));
        c.check("order-and-invoice.whole", Few.of(halves), safety(is(empty())));
        List<Long> revived = rows.orders().stream().filter(rolledBack::contains).toList();
        c.check("rolled-back.gone", Few.of(revived), safety(is(empty())));
    }

    /** One statement reads both tables, so that it sees one moment; invoices come with a minus. */
    private static Rows rows(DatabaseCluster from) {
        try (Session session = from.session()) {
            var all = new TreeSet<>(session.numbers("select id from orders union all select -id from invoices"));
            return new Rows(
                    all.tailSet(0L),
                    new TreeSet<>(all.headSet(0L).stream().map(id -> -id).toList()));
        }
    }
}
