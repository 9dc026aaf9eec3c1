///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Tables join a publication one by one while clients write to them: the subscriber misses no row.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN PublicationChanges
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick feeds
//CLAUSES 18
//TIMEOUT 300

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import history.transactions.Level;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import kit.Case;
import kit.Few;
import kit.Skipped;
import systems.Database;
import systems.database.Crowd;
import systems.database.DatabaseCluster;
import systems.database.Outcome;
import systems.database.Session;

class PublicationChanges {
    static void main(String[] args) {
        Case.run(args, PublicationChanges::check);
    }

    private static final List<String> TABLES =
            IntStream.range(0, 6).mapToObj(i -> "part" + i).toList();
    private static final String COLUMNS = " (id bigint primary key)";
    private static final int CLIENTS = 6;
    private static final int COMMITS_BETWEEN = 100;
    private final Case c;
    private final DatabaseCluster database;
    private final Session publisher;
    private final Session subscriber;
    private final AtomicLong ids = new AtomicLong();
    private final AtomicLong commits = new AtomicLong();

    private PublicationChanges(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
        publisher = database.session();
        subscriber = c.settingUp(() -> database.subscriber(List.of(TABLES.getFirst() + COLUMNS)))
                .session();
    }

    static void check(Case c) {
        if (!Database.isPostgres(c)) throw new Skipped("publications are PostgreSQL's; a binary log has all tables");
        try (var database = Database.cluster(c).withChangeFeed().start()) {
            var run = new PublicationChanges(c, database);
            List<String> later = TABLES.subList(1, TABLES.size());
            for (Session server : List.of(run.publisher, run.subscriber))
                later.forEach(table -> server.prepare("create table " + table + COLUMNS));
            Crowd writers = database.crowd(CLIENTS, Integer.MAX_VALUE, run::write);
            for (String table : later) c.step(table + " is published", () -> run.publish(table, writers));
            writers.stop();
            c.step("the subscriber has every row", () -> TABLES.forEach(run::arrives));
        }
    }

    /** A transaction of several statements, so that some are open at any moment. */
    private void write(Session session, int turn, SplittableRandom random) {
        Outcome outcome = session.transact(Level.READ_COMMITTED, t -> {
            for (int left = random.nextInt(2, 9); left > 0; left--) {
                String table = TABLES.get(random.nextInt(TABLES.size()));
                t.update("insert into " + table + " values (?)", ids.incrementAndGet());
            }
        });
        if (outcome.isCommitted()) commits.incrementAndGet();
    }

    private void publish(String table, Crowd writers) {
        publisher.prepare("alter publication feed add table " + table);
        String refreshed = subscriber
                .outside("alter subscription feed refresh publication")
                .said();
        c.witness("the subscriber takes the table", refreshed, is(Outcome.COMMITTED));
        c.requireWithin(
                database.bounds().fed(),
                "table.is-copied",
                () -> subscriber.ask("select srrelid::regclass::text from pg_subscription_rel where srsubstate <> 'r'"),
                is(empty()));
        long wanted = commits.get() + COMMITS_BETWEEN;
        writers.until(COMMITS_BETWEEN + " more commits", database.bounds().ready(), () -> commits.get() >= wanted);
    }

    private void arrives(String table) {
        List<Long> rows = publisher.numbers("select id from " + table + " order by id");
        c.witness("rows of " + table + " on the publisher", rows.size(), greaterThan(0));
        c.requireWithin(
                database.bounds().fed(),
                "feed.misses-no-row",
                () -> {
                    var there = new HashSet<>(subscriber.numbers("select id from " + table));
                    return Few.of(rows.stream()
                            .filter(id -> !there.contains(id))
                            .map(id -> id + " of " + table)
                            .toList());
                },
                is(empty()));
    }
}
