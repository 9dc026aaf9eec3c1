///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION In a database that was there before, a case touches only a schema of its own, and leaves none, also when it is killed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN OthersDataStays
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS framework
//CLAUSES 16
//TIMEOUT 600

import static org.hamcrest.Matchers.*;

import cluster.Wait;
import cluster.Wait.Seen;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.ChildCase;
import systems.Database;
import systems.database.DatabaseCluster;
import systems.database.Session;

class OthersDataStays {
    static void main(String[] args) {
        Case.run(args, OthersDataStays::check);
    }

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SCHEMAS =
            "select schema_name from information_schema.schemata where schema_name not like 'pg\\_%' order by"
                    + " schema_name";
    private final Case c;
    private final DatabaseCluster database;
    private final Session session;
    private final List<ProcessHandle> processes = new ArrayList<>(List.of(ProcessHandle.current()));
    private final List<Object> before;

    OthersDataStays(Case c, DatabaseCluster database) {
        this.c = c;
        this.database = database;
        session = database.session();
        session.prepare("create table theirs (id int primary key)", "insert into theirs values (1), (2), (3)");
        before = schemas();
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).start()) {
            var run = new OthersDataStays(c, database);
            c.step("a case runs to its end", run::ended);
            c.step("a case is killed", run::killed);
            c.step(
                    "what others had is there",
                    () -> c.check(
                            "theirs.stays",
                            run.session.numbers("select id from theirs order by id"),
                            is(List.of(1L, 2L, 3L))));
        }
    }

    /** All but those of cases that run beside this one: a case's schema ends with the id of its process. */
    private List<Object> schemas() {
        return session.ask(SCHEMAS).stream()
                .filter(name -> !("" + name).startsWith("casebook_")
                        || processes.stream().anyMatch(process -> ("" + name).endsWith("_" + process.pid())))
                .toList();
    }

    private ChildCase started(String number, String name) {
        ChildCase child = database.judgedBy(number, name);
        ProcessHandle.current().children().forEach(processes::add);
        return child;
    }

    void ended() {
        ChildCase child = started("503", "ended");
        c.check("ended.is-good", child.outcome(LIMIT), is("exit 0"));
        c.check("ended.leaves-no-schema", schemas(), is(before));
    }

    void killed() {
        ChildCase child = started("506", "killed");
        Wait.until(
                "the case has a schema",
                LIMIT,
                () -> {},
                () -> schemas().size() > before.size() ? Seen.done(true) : Seen.notYet("none"));
        child.close();
        c.checkWithin(LIMIT, "killed.leaves-no-schema", this::schemas, is(before));
    }
}
