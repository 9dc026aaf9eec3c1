///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Serializable transactions could have come one after the other: no two of them commit that each missed what the other wrote.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN SerializableStories
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick first
//CLAUSES 10
//TIMEOUT 240

import static history.transactions.Isolated.isolated;
import static org.hamcrest.Matchers.*;
import static systems.database.Outcome.COMMITTED;

import history.transactions.Level;
import kit.Case;
import systems.Database;
import systems.database.Actor;
import systems.database.DatabaseCluster;
import systems.database.Stories;
import systems.database.Story;

class SerializableStories {
    static void main(String[] args) {
        Case.run(args, SerializableStories::check);
    }

    private final Case c;
    private final DatabaseCluster database;

    SerializableStories(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = new SerializableStories(c, database);
            c.step("two read the same, and each writes what the other one read", run::skew);
            c.step(
                    "two each miss what the other wrote, while a third writes there and rolls back",
                    () -> run.judge("overwritten", Stories.missedAndOverwritten(database)));
            c.step("who only reads sees one of two, which had to come second", run::onlyReads);
        }
    }

    private void judge(String id, Story story) {
        c.check(id + ".has-an-order", story.judge(), isolated());
        c.check(id + ".somebody-commits", story.said(), hasItem(COMMITTED));
    }

    /** Two doctors are on call, each sees the other and leaves. */
    void skew() {
        Story story = database.story(Level.SERIALIZABLE);
        Actor first = story.begin();
        Actor second = story.begin();
        first.list("x").list("y");
        second.list("x").list("y");
        first.append("x");
        second.append("y");
        first.commit();
        second.commit();
        judge("skew", story);
    }

    /** A bank writes a statement after a deposit and before a withdrawal that did not know of the deposit. */
    void onlyReads() {
        Story story = database.story(Level.SERIALIZABLE);
        Actor withdrawal = story.begin();
        Actor deposit = story.begin();
        Actor statement = story.begin();
        withdrawal.list("x").list("y");
        deposit.list("y").append("y").commit();
        statement.list("x").list("y").commit();
        withdrawal.append("x").commit();
        judge("only-reads", story);
    }
}
