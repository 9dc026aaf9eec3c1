///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION An index that is built beside writers finds all their rows, also those that were committed in two phases.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN IndexBuilds
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick schemas
//CLAUSES 22
//TIMEOUT 300

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import history.transactions.Level;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import kit.Case;
import kit.Few;
import kit.Skipped;
import systems.Database;
import systems.database.Crowd;
import systems.database.DatabaseCluster;
import systems.database.Outcome;
import systems.database.Session;

class IndexBuilds {
    static void main(String[] args) {
        Case.run(args, IndexBuilds::check);
    }

    private static final int CLIENTS = 6;
    private static final int BUILDS = 12;
    private static final int COMMITS_BETWEEN = 30;
    /** The longest time that a transaction manager takes between the two phases; InnoDB gets both at once. */
    private static final long DECISION_NANOS = 200_000_000;

    private final Case c;
    private final DatabaseCluster database;
    private final boolean postgres;
    private final AtomicLong codes = new AtomicLong();
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private volatile String inTwoPhases = "none was tried";

    private IndexBuilds(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
        postgres = Database.isPostgres(c);
    }

    static void check(Case c) {
        if (!c.options().at().isEmpty()) throw new Skipped("a prepared transaction could stay in the database of --at");
        Database wanted = Database.cluster(c);
        if (Database.isPostgres(c)) wanted.setting("max_prepared_transactions", "" + CLIENTS);
        try (var database = wanted.start()) {
            var run = new IndexBuilds(c, database);
            Session session = database.session();
            session.prepare("create table seats (code bigint not null)");
            Crowd writers = database.crowd(CLIENTS, Integer.MAX_VALUE, run::write);
            c.step("an index is built and dropped " + BUILDS + " times", () -> {
                for (int i = 0; i < BUILDS; i++) run.build(session, writers);
            });
            writers.stop();
            c.witness("clients commit in two phases", run.inTwoPhases, is(Outcome.COMMITTED));
        }
    }

    private void write(Session session, int turn, SplittableRandom random) {
        long code = codes.incrementAndGet();
        String insert = "insert into seats values (" + code + ")";
        Outcome outcome = random.nextInt(3) > 0
                ? session.transact(Level.READ_COMMITTED, t -> t.update(insert))
                : commitInTwoPhases(session, insert, "'t" + code + "'", random.nextLong(DECISION_NANOS));
        if (outcome.isCommitted()) acknowledged.add(code);
    }

    private Outcome commitInTwoPhases(Session session, String insert, String name, long decisionNanos) {
        Outcome outcome = postgres
                ? session.outside("begin", insert, "prepare transaction " + name)
                : session.outside(
                        "xa start " + name, insert, "xa end " + name, "xa prepare " + name, "xa commit " + name);
        LockSupport.parkNanos(decisionNanos);
        if (postgres && outcome.isCommitted()) outcome = session.outside("commit prepared " + name);
        if (!inTwoPhases.equals(Outcome.COMMITTED)) inTwoPhases = outcome.said();
        return outcome;
    }

    private void build(Session session, Crowd writers) {
        send(
                session,
                postgres
                        ? "create index concurrently by_code on seats (code)"
                        : "create index by_code on seats (code) algorithm = inplace lock = none");
        int wanted = acknowledged.size() + COMMITS_BETWEEN;
        writers.until("more commits", database.bounds().ready(), () -> acknowledged.size() >= wanted);
        Set<Long> missing = new TreeSet<>(acknowledged);
        Outcome read = session.transact(Level.READ_COMMITTED, t -> {
            if (postgres) t.update("set local enable_seqscan = off");
            String sql = "select code from seats " + (postgres ? "" : "force index (by_code) ") + "where code >= 0";
            t.column(sql).forEach(code -> missing.remove(((Number) code).longValue()));
        });
        c.witness("the index is read", read.said(), is(Outcome.COMMITTED));
        c.check("index.finds-every-row", Few.of(missing), is(empty()));
        send(session, "drop index by_code" + (postgres ? "" : " on seats"));
    }

    private void send(Session session, String sql) {
        c.witness(sql, session.outside(sql).said(), is(Outcome.COMMITTED));
    }
}
