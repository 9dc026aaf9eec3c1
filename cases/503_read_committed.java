///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION At read committed nobody reads what is rolled back or half done, and two writers do not mix; what is read may be from several moments.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN ReadCommittedStories
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick
//CLAUSES 2 own-writes.is-kept 3 turns.is-kept 6 rolled-back.is-kept half-done.is-kept 11 at-once.is-kept
//TIMEOUT 240

import static history.transactions.Isolated.isolated;
import static org.hamcrest.Matchers.*;
import static systems.database.Outcome.COMMITTED;

import history.transactions.Level;
import history.transactions.Order;
import kit.Case;
import systems.Database;
import systems.database.Actor;
import systems.database.DatabaseCluster;
import systems.database.Story;

class ReadCommittedStories {
    static void main(String[] args) {
        Case.run(args, ReadCommittedStories::check);
    }

    private final Case c;
    private final DatabaseCluster database;

    ReadCommittedStories(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = new ReadCommittedStories(c, database);
            c.step("nobody reads what is rolled back later", run::rolledBack);
            c.step("nobody reads what its writer goes on to change", run::halfDone);
            c.step("two write the same two rows, and one of them has written both last", run::turns);
            c.step("a transaction sees what it wrote itself", run::ownWrites);
            c.step("what was acknowledged is seen at once", run::atOnce);
            c.step("two reads may be from two moments: this level lets them", run::twoMoments);
        }
    }

    private void judge(String id, Story story, Order order) {
        c.check(id + ".is-kept", story.judge(Level.READ_COMMITTED, order), isolated());
        c.check(id + ".somebody-commits", story.said(), hasItem(COMMITTED));
    }

    void rolledBack() {
        Story story = database.story(Level.READ_COMMITTED);
        Actor writer = story.begin().append("x");
        Actor reader = story.begin().list("x");
        writer.rollBack();
        reader.list("x").commit();
        judge("rolled-back", story, Order.FREE);
    }

    void halfDone() {
        Story story = database.story(Level.READ_COMMITTED);
        Actor writer = story.begin().append("x");
        Actor reader = story.begin().list("x");
        writer.append("x").commit();
        reader.list("x").commit();
        judge("half-done", story, Order.FREE);
    }

    /** The second one waits until the first has ended. */
    void turns() {
        Story story = database.story(Level.READ_COMMITTED);
        Actor first = story.begin().append("x");
        story.begin().append("x").append("y").commit();
        first.append("y").commit();
        story.begin().list("x").list("y").commit();
        judge("turns", story, Order.FREE);
    }

    void ownWrites() {
        Story story = database.story(Level.READ_COMMITTED);
        story.begin()
                .append("x")
                .list("x")
                .append("x")
                .list("x")
                .write("y")
                .read("y")
                .commit();
        judge("own-writes", story, Order.FREE);
    }

    void atOnce() {
        Story story = database.story(Level.READ_COMMITTED);
        for (int i = 0; i < 5; i++) {
            story.begin().append("x").commit();
            story.begin().list("x").commit();
        }
        judge("at-once", story, Order.REAL_TIME);
    }

    /** No check: a database may keep more than it owes. */
    void twoMoments() {
        Story story = database.story(Level.READ_COMMITTED);
        Actor reader = story.begin().list("x");
        story.begin().append("x").append("y").commit();
        reader.list("y").commit();
        c.note("they " + story.said() + "; as repeatable reads: " + story.judge(Level.REPEATABLE_READ, Order.FREE));
    }
}
