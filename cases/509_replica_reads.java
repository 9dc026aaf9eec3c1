///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A replica that is read shows whole transactions only, never goes back, and has what was committed within the bound, also after a partition.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN ReplicaReads
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick replication
//CLAUSES 15
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import history.transactions.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import kit.Case;
import kit.NoWitness;
import systems.Database;
import systems.database.DatabaseCluster;
import systems.database.Session;

class ReplicaReads {
    static void main(String[] args) {
        Case.run(args, ReplicaReads::check);
    }

    private static final int COMMITS = 300;
    private static final String LEFT = "select n from halves where side = 'left'";
    private static final String RIGHT = "select n from halves where side = 'right'";
    private final Case c;
    private final DatabaseCluster database;
    private Session replica;
    private final AtomicLong written = new AtomicLong();
    private final Set<String> refusals = new HashSet<>();

    ReplicaReads(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
        database.session()
                .prepare(
                        "create table halves (side varchar(5) primary key, n bigint not null)",
                        "insert into halves values ('left', 0), ('right', 0)");
        replica = database.replica();
    }

    static void check(Case c) {
        boolean ours = c.options().at().isEmpty();
        var described = Database.cluster(c).replicas(1);
        try (var database = (ours ? described.links() : described).start()) {
            var run = new ReplicaReads(c, database);
            c.step("the replica has what was committed before", () -> run.has("begin", 0));
            c.step("it is read while both halves of a pair grow on the primary", run::read);
            c.step("it has the last pair", () -> run.has("end", COMMITS));
            if (ours) c.step("it is cut off from the primary, and catches up", run::partition);
        }
    }

    /** Empty when the replica ends the read or the connection, as it may to apply changes (PostgreSQL, 26.4.2). */
    private List<Long> pair() {
        List<Long> pair = new ArrayList<>();
        var outcome = replica.transact(Level.REPEATABLE_READ, t -> {
            pair.add(t.number(LEFT));
            pair.add(t.number(RIGHT));
        });
        if (pair.size() == 2) return pair;
        if (refusals.add(outcome.state())) c.note("the replica ended a read: " + outcome);
        replica.close();
        replica = database.replica();
        return List.of();
    }

    private void has(String when, long number) {
        c.checkWithin(
                database.bounds().replicated(),
                when + ".has-what-was-committed",
                this::pair,
                is(List.of(number, number)));
    }

    void partition() {
        try (var _ = database.network().isolate(2);
                var session = database.session()) {
            session.prepare("update halves set n = n + 1");
        }
        has("healed", COMMITS + 1);
    }

    void read() {
        var ended = new AtomicBoolean();
        var writer = database.crowd(1, COMMITS, (session, turn, random) -> {
            session.transact(Level.READ_COMMITTED, t -> {
                t.update("update halves set n = n + 1 where side = 'left'");
                t.update("update halves set n = n + 1 where side = 'right'");
            });
            ended.set(written.incrementAndGet() == COMMITS);
        });
        List<List<Long>> pairs = new ArrayList<>(List.of(pair()));
        while (!ended.get()) pairs.add(pair());
        writer.await();
        pairs.removeIf(List::isEmpty);
        if (pairs.isEmpty()) throw new NoWitness("the replica answered no read while the primary was written to");
        c.note("the replica was read " + pairs.size() + " times, and showed "
                + pairs.stream().distinct().count() + " states");
        c.check(
                "pairs.are-whole",
                pairs.stream().filter(pair -> !pair.get(0).equals(pair.get(1))).toList(),
                is(empty()));
        List<Long> lefts = pairs.stream().map(List::getFirst).toList();
        c.check("pairs.never-go-back", lefts, is(lefts.stream().sorted().toList()));
    }
}
