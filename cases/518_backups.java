///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A backup that is taken while clients write restores the database as it was at one moment, ready for work.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN Backups
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS quick backups
//CLAUSES 23 restored.has-* order-and-invoice.* rolled-back.* commits.* 24 restored.takes-* restored.refuses-*
//TIMEOUT 400

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import history.transactions.Level;
import java.util.List;
import java.util.function.Supplier;
import kit.Case;
import kit.Skipped;
import systems.Database;
import systems.database.DatabaseCluster;
import systems.database.Orders;
import systems.database.Outcome;
import systems.database.Session;

class Backups {
    static void main(String[] args) {
        Case.run(args, Backups::check);
    }

    /** Texts that a dump has to quote. */
    private static final List<String> NOTES =
            List.of("", " it's ", "a\tb\nc\r\n", "\\.", "\\N", "NULL", "\"; --", "ä€😀", "x".repeat(10_000));

    private static final String TICKETS = "select note from tickets order by id";
    private final Case c;
    private final Orders orders;
    private final List<Object> tickets;
    private int restored;

    private Backups(Case c, DatabaseCluster database) {
        this.c = c;
        Session session = database.session();
        session.prepare(
                "create table tickets (id serial primary key, note text)"
                        + (Database.isPostgres(c) ? "" : " charset utf8mb4"),
                "insert into tickets (note) values (null)");
        NOTES.forEach(note ->
                session.transact(Level.READ_COMMITTED, t -> t.update("insert into tickets (note) values (?)", note)));
        tickets = session.ask(TICKETS);
        orders = Orders.in(c, database);
    }

    static void check(Case c) {
        if (!c.options().at().isEmpty()) throw new Skipped("it backs up a server of its own, and none of --at");
        try (var database = Database.cluster(c).start()) {
            var run = new Backups(c, database);
            c.step("a backup of the files", () -> run.restore(database::restoredFromFiles));
            c.step("a dump", () -> run.restore(database::restoredFromDump));
            run.orders.stop();
            if (run.restored == 0) throw new Skipped("no kind of backup could be taken");
        }
    }

    private void restore(Supplier<DatabaseCluster> backup) {
        orders.awaitMore();
        var owed = orders.acknowledged();
        try (DatabaseCluster copy = backup.get()) {
            restored++;
            c.check("restored.has-what-was-committed-before", Orders.missing(copy, owed), is(empty()));
            orders.judgeMoment(copy);
            Session session = copy.session();
            c.check("restored.has-the-same-texts", session.ask(TICKETS), is(tickets));
            c.check(
                    "restored.takes-rows-with-new-ids",
                    said(session, "insert into tickets (note) values ('new')"),
                    is(Outcome.COMMITTED));
            c.check(
                    "restored.refuses-duplicates",
                    said(session, "insert into orders select min(id) from orders"),
                    is(Outcome.DUPLICATE));
        } catch (Skipped e) {
            c.note("left out: " + e.getMessage());
        }
    }

    private static String said(Session session, String sql) {
        return session.transact(Level.READ_COMMITTED, t -> t.update(sql)).said();
    }
}
