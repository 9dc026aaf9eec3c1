///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A watch reports changes in order and reaches the newest one, across a lost connection and killed nodes.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN Watches
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS faults
//CLAUSES 16 *.newest-is-reported reports.are-in-order 17 reports.miss-none
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import driver.CoordinationServer.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kit.Case;
import systems.coordination.Coordination;
import systems.coordination.Participant;

class Watches {
    static void main(String[] args) {
        Case.run(args, Watches::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c, Feature.WATCHES);
        Participant watcher = cluster.lastingClient();
        List<String> reported = watcher.watch("config");
        List<String> confirmed = new ArrayList<>();
        var version = new AtomicInteger();
        Runnable change = () -> cluster.patiently(writer -> {
            for (int i = 0; i < 10; i++) {
                writer.put("config", "" + version.incrementAndGet());
                confirmed.add("" + version);
            }
            return confirmed;
        });
        Consumer<String> catchesUp = when -> c.checkWithin(
                cluster.bound(), when + ".newest-is-reported", () -> reported, hasItem(confirmed.getLast()));
        c.step("a value changes ten times", () -> {
            change.run();
            catchesUp.accept("quiet");
        });
        c.step("it changes while the watcher has no connection", () -> {
            try (var _ = watcher.cut()) {
                change.run();
            }
            catchesUp.accept("reconnected");
        });
        for (var node : cluster.nodes())
            c.step("it changes before and after " + node + " is killed", () -> {
                change.run();
                node.kill();
                cluster.restart();
                change.run();
                catchesUp.accept("killed");
            });
        // a change without an answer may take effect at any later time
        List<String> certain = reported.stream().filter(confirmed::contains).toList();
        c.check(
                "reports.are-in-order",
                certain,
                is(confirmed.stream().filter(certain::contains).toList()));
        cluster.step(
                Feature.EVERY_CHANGE,
                "each change was reported",
                () -> c.check(
                        "reports.miss-none",
                        confirmed.stream().filter(v -> !certain.contains(v)).toList(),
                        is(empty())));
    }
}
