///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION At repeatable read all that a transaction reads is from one moment, and no update is lost; two may still miss each other's writes.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN RepeatableReadStories
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick
//CLAUSES 7 one-moment.is-kept 8 lost-update.is-kept 9 one-order.is-kept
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

class RepeatableReadStories {
    static void main(String[] args) {
        Case.run(args, RepeatableReadStories::check);
    }

    private final Case c;
    private final DatabaseCluster database;

    RepeatableReadStories(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = new RepeatableReadStories(c, database);
            c.step("who reads again finds the same, whatever others committed meanwhile", run::oneMoment);
            c.step("two read a value, and each writes another one", run::lostUpdate);
            c.step("two readers see two writers come in the same order", run::oneOrder);
            c.step("two may miss each other's writes: this level lets them", run::skew);
        }
    }

    private void judge(String id, Story story) {
        c.check(id + ".is-kept", story.judge(), isolated());
        c.check(id + ".somebody-commits", story.said(), hasItem(COMMITTED));
    }

    void oneMoment() {
        Story story = database.story(Level.REPEATABLE_READ);
        story.begin().append("x").append("y").commit();
        Actor reader = story.begin().list("x");
        story.begin().append("x").append("y").commit();
        reader.list("y").list("x").commit();
        judge("one-moment", story);
    }

    /** Two buy the last ticket. */
    void lostUpdate() {
        Story story = database.story(Level.REPEATABLE_READ);
        story.begin().write("x").commit();
        Actor first = story.begin().read("x");
        Actor second = story.begin().read("x");
        first.write("x").commit();
        second.write("x").commit();
        judge("lost-update", story);
    }

    /** Each of the readers may be at another server, if there are several. */
    void oneOrder() {
        Story story = database.story(Level.REPEATABLE_READ);
        Actor first = story.begin().append("x");
        Actor second = story.begin().append("y");
        first.commit();
        Actor early = story.begin().list("x");
        second.commit();
        story.begin().list("y").list("x").commit();
        early.list("y").commit();
        judge("one-order", story);
    }

    /** No check: a database may keep more than it owes. */
    void skew() {
        Story story = database.story(Level.REPEATABLE_READ);
        Actor first = story.begin().list("x").list("y");
        Actor second = story.begin().list("x").list("y");
        first.append("x").commit();
        second.append("y").commit();
        c.note("they " + story.said() + "; as serializable transactions: "
                + story.judge(Level.SERIALIZABLE, Order.FREE));
    }
}
