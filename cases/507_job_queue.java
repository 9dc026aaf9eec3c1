///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A table is a queue by FOR UPDATE SKIP LOCKED: each job is done once, by one worker at a time, also when workers die.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN JobQueue
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick
//CLAUSES 14
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import history.transactions.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import kit.Case;
import systems.Database;
import systems.database.Actor;
import systems.database.Attempt;
import systems.database.DatabaseCluster;
import systems.database.Session;
import systems.database.Story;

class JobQueue {
    static void main(String[] args) {
        Case.run(args, JobQueue::check);
    }

    private static final int WORKERS = 6;
    private static final int JOBS = 120;
    private static final int TURNS = 60;
    private static final String NEXT =
            "select id from jobs where state = 'new' order by id limit 1 for update skip locked";
    private final Case c;
    private final DatabaseCluster database;
    private final AtomicInteger entries = new AtomicInteger();

    JobQueue(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = new JobQueue(c, database);
            database.session()
                    .prepare(
                            "create table jobs (id int primary key, state varchar(10) not null)",
                            "create table work (entry int primary key, job int not null)");
            c.step("the next worker gets the next job, and that of a worker who gave up", run::story);
            c.step("many workers, some of whom die at their work", run::crowd);
        }
    }

    private void fill(int jobs) {
        try (Session session = database.session()) {
            session.prepare("delete from jobs", "delete from work");
            session.prepare(LongStream.range(0, jobs)
                    .mapToObj(id -> "insert into jobs values (" + id + ", 'new')")
                    .toArray(String[]::new));
        }
    }

    void story() {
        fill(3);
        List<Object> given = new CopyOnWriteArrayList<>();
        Story story = database.story(Level.READ_COMMITTED);
        Actor first = story.begin().does(t -> given.addAll(t.column(NEXT)));
        Actor second = story.begin().does(t -> given.addAll(t.column(NEXT)));
        c.check("story.nobody-waits", List.copyOf(given), is(List.of(0, 1)));
        first.rollBack();
        Actor third = story.begin().does(t -> given.addAll(t.column(NEXT)));
        c.check("story.a-job-comes-back", List.copyOf(given), is(List.of(0, 1, 0)));
        second.commit();
        third.commit();
    }

    void crowd() {
        fill(JOBS);
        Set<Long> held = ConcurrentHashMap.newKeySet();
        List<Long> twice = new CopyOnWriteArrayList<>();
        database.crowd(WORKERS, TURNS, (session, turn, random) -> {
                    Session.Work work = t -> work(t, held, twice);
                    if (random.nextInt(10) == 0) session.die(Level.READ_COMMITTED, work);
                    else session.transact(Level.READ_COMMITTED, work);
                })
                .await();
        c.check("crowd.one-worker-at-a-time", twice, is(empty()));
        c.check(
                "crowd.each-job-is-done-once",
                database.session().numbers("select job from work order by job"),
                is(LongStream.range(0, JOBS).boxed().toList()));
    }

    /** The job is held from the answer on until just before the end. */
    private void work(Attempt t, Set<Long> held, List<Long> twice) throws java.sql.SQLException {
        for (Object job : t.column(NEXT)) {
            long id = ((Number) job).longValue();
            if (!held.add(id)) twice.add(id);
            t.update("insert into work values (?, ?)", entries.incrementAndGet(), id);
            t.update("update jobs set state = 'done' where id = ?", id);
            held.remove(id);
        }
    }
}
