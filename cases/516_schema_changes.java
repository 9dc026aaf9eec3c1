///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Columns come, change and go beside readers, writers and kills: rows read as before.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN SchemaChanges
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS schemas faults
//CLAUSES 21
//TIMEOUT 500

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.oneOf;

import history.transactions.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kit.Case;
import kit.Few;
import systems.Database;
import systems.database.Crowd;
import systems.database.DatabaseCluster;
import systems.database.Outcome;
import systems.database.Session;

class SchemaChanges {
    static void main(String[] args) {
        Case.run(args, SchemaChanges::check);
    }

    /** One ALTER TABLE in both dialects, and the columns that the table has afterwards. */
    private record Change(String title, String postgres, String mysql, String columns) {}

    /** The last one leads back to where the first one begins. */
    private static final List<Change> CHANGES = List.of(
            new Change(
                    "a column comes, without a copy",
                    "add column flag int not null default 7",
                    "add column flag int not null default 7, algorithm = instant",
                    "id big, amount int, note var, flag int"),
            new Change(
                    "a column gets wider, by a copy",
                    "alter column amount type bigint",
                    "modify amount bigint not null, algorithm = copy",
                    "id big, amount big, note var, flag int"),
            new Change(
                    "a column goes",
                    "drop column flag",
                    "drop column flag, force, algorithm = inplace",
                    "id big, amount big, note var"),
            new Change(
                    "a column gets narrower, by a copy",
                    "alter column amount type int",
                    "modify amount int not null, algorithm = copy",
                    "id big, amount int, note var"));

    private static final int ROWS = 1 << 15;
    private static final int KILLS_OF_EACH = 2;
    private static final String SUMS = "select concat(count(*), ' rows, amount ', sum(amount), ', notes ', "
            + "sum(id * length(note))) from items where id <= " + ROWS;
    private final Case c;
    private final DatabaseCluster database;
    private final boolean postgres;
    private final AtomicLong ids = new AtomicLong(ROWS);
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<Object> sumsRead = ConcurrentHashMap.newKeySet();
    private final Object sums;
    private final Crowd clients;

    private SchemaChanges(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
        postgres = Database.isPostgres(c);
        Session session = database.session();
        session.prepare(
                "create table items (id bigint primary key, amount int not null, note varchar(40))",
                "insert into items values (1, 100, 'first')");
        for (int n = 1; n < ROWS; n *= 2)
            session.prepare("insert into items select id + " + n + ", amount, concat('item ', id) from items");
        sums = session.ask(SUMS).getFirst();
        clients = database.crowd(3, Integer.MAX_VALUE, this::work);
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = c.settingUp(() -> new SchemaChanges(c, database));
            long[] tookNanos = new long[CHANGES.size()];
            for (Change change : CHANGES)
                c.step(change.title(), () -> tookNanos[CHANGES.indexOf(change)] = run.make(change));
            if (!c.options().at().isEmpty()) c.note("left out: kills, as the server of --at is its owner's");
            for (int i = 0; c.options().at().isEmpty() && i < KILLS_OF_EACH * CHANGES.size(); i++) {
                Change change = CHANGES.get(i % CHANGES.size());
                long afterNanos = c.random().nextLong(tookNanos[i % CHANGES.size()]);
                c.step(change.title() + ", and the server is killed", () -> run.killDuring(change, afterNanos));
            }
            run.clients.stop();
        }
    }

    /** Reads the sums, or moves a part of an amount to another row and adds a row as a receipt. */
    private void work(Session session, int turn, SplittableRandom random) {
        if (turn % 4 == 0) {
            session.transact(Level.READ_COMMITTED, t -> sumsRead.addAll(t.column(SUMS)));
            return;
        }
        long receipt = ids.incrementAndGet();
        int from = random.nextInt(1, ROWS);
        Outcome outcome = session.transact(Level.READ_COMMITTED, t -> {
            t.update("update items set amount = amount - 1 where id = ?", from);
            t.update("update items set amount = amount + 1 where id = ?", random.nextInt(from, ROWS) + 1);
            t.update("insert into items (id, amount) values (?, 0)", receipt);
        });
        if (outcome.isCommitted()) acknowledged.add(receipt);
    }

    private Outcome alter(Session session, Change change) {
        String sql = "alter table items " + (postgres ? change.postgres() : change.mysql());
        try (session) {
            return session.transact(Level.READ_COMMITTED, t -> t.update(sql));
        }
    }

    /** Returns how long the change took. */
    private long make(Change change) {
        Session session = database.session();
        long from = System.nanoTime();
        c.witness("the server takes the change", alter(session, change).said(), is(Outcome.COMMITTED));
        long tookNanos = System.nanoTime() - from;
        c.require("columns.are-the-new-ones", columns(), is(change.columns()));
        judgeRows();
        return tookNanos;
    }

    private void killDuring(Change change, long afterNanos) {
        String before = columns();
        Session session = database.session();
        var outcome = CompletableFuture.supplyAsync(() -> alter(session, change), Thread::startVirtualThread);
        outcome.copy().completeOnTimeout(null, afterNanos, TimeUnit.NANOSECONDS).join();
        database.kill();
        String allowed = outcome.join().isCommitted() ? change.columns() : before;
        database.restart();
        c.require("killed.columns-are-old-or-new", columns(), is(oneOf(allowed, change.columns())));
        judgeRows();
        if (columns().equals(before)) make(change);
    }

    private String columns() {
        String sql = "select concat(column_name, ' ', substring(replace(data_type, 'character ', ''), 1, 3)) from "
                + "information_schema.columns where table_name = 'items' and table_schema = "
                + (postgres ? "current_schema()" : "database()") + " order by ordinal_position";
        try (Session session = database.session()) {
            return String.join(
                    ", ", session.ask(sql).stream().map(String::valueOf).toList());
        }
    }

    private void judgeRows() {
        int wanted = acknowledged.size() + 20;
        clients.until("20 more commits", database.bounds().ready(), () -> acknowledged.size() >= wanted);
        Set<Long> missing = new HashSet<>(acknowledged);
        try (Session session = database.session()) {
            session.numbers("select id from items where id > " + ROWS).forEach(missing::remove);
            c.check("rows.read-as-before", session.ask(SUMS), contains(sums));
        }
        c.check("acknowledged.is-there", Few.of(missing), is(empty()));
        c.check("readers.saw-all-rows", Few.of(sumsRead), contains(sums));
    }
}
