///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under load, the clock jumps hours ahead and back, and then the server is killed: no commit is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN DatabaseClocks
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS faults durability clock
//CLAUSES 26 acknowledged.* 19 commits.* 13 *.whole *.gone
//TIMEOUT 240

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import cluster.NodeClock;
import java.time.Duration;
import kit.Case;
import kit.Skipped;
import systems.Database;
import systems.database.DatabaseCluster;
import systems.database.Orders;

class DatabaseClocks {
    static void main(String[] args) {
        Case.run(args, DatabaseClocks::check);
    }

    private static final Duration FAR = Duration.ofHours(2);

    static void check(Case c) {
        NodeClock.requireSupport();
        if (!c.options().at().isEmpty()) throw new Skipped("it sets the clock of a server of its own, not of --at");
        if (!Database.isPostgres(c))
            throw new Skipped("threads of MySQL and MariaDB wait until a time of day, which"
                    + " the kernel measures by the machine's clock, and a case can set only that of a process");
        try (var database = Database.cluster(c).start()) {
            Orders orders = Orders.in(c, database);
            c.step("the clock is two hours ahead", () -> jump(database, orders, FAR));
            c.step("the clock is two hours behind", () -> jump(database, orders, FAR.negated()));
            c.step("what is there", () -> {
                orders.stop();
                c.check("acknowledged.is-there", Orders.missing(database, orders.acknowledged()), is(empty()));
                orders.judgeMoment(database);
            });
        }
    }

    /** The last checkpoint and the commits behind it have the wrong time when the server recovers by the right one. */
    private static void jump(DatabaseCluster database, Orders orders, Duration by) {
        orders.awaitMore();
        try (var _ = database.clock(by);
                var session = database.session()) {
            orders.awaitMore();
            session.prepare("checkpoint");
            orders.awaitMore();
        }
        database.kill();
        database.restart();
        orders.awaitMore();
    }
}
