///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A lease lasts while it is renewed and ends when its holder sleeps; the holder that wakes up cannot harm the next one.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockSleepingHolder
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS faults
//CLAUSES 2 free.* 3 history.tokens-grow 4 renewed.* silent.keeps-it-for-ms 5 silent.loses-it 6 stale.*
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import kit.Case;
import systems.coordination.Coordination;
import systems.coordination.Participant;

class LockSleepingHolder {
    static void main(String[] args) {
        Case.run(args, LockSleepingHolder::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c);
        Participant rival = cluster.lastingClient(), holder = cluster.client();
        Duration lease = holder.lease();
        c.require("free.is-granted", holder.tryLock("job"), is(true));
        c.step(
                "the holder keeps its lock for two leases",
                () -> c.checkThroughout(
                        lease.multipliedBy(2), "renewed.lasts-in-time", () -> rival.tryLock("job"), is(false)));
        c.step("the holder sleeps past its lease", () -> {
            long asleep = System.nanoTime();
            try (var _ = holder.silence()) {
                Duration bound = lease.plus(cluster.noticeBound());
                c.requireWithin(bound, "silent.loses-it", () -> rival.tryLock("job"), is(true));
                long keptMs = (System.nanoTime() - asleep) / 1_000_000;
                c.check("silent.keeps-it-for-ms", keptMs, greaterThan(lease.toMillis() / 2));
            }
        });
        c.step("it wakes up, and releases the lock that it believes to hold", () -> {
            cluster.pass(cluster.seconds(2)); // to connect again
            c.check(
                    "stale.learns-of-the-loss",
                    holder.attempt(() -> holder.release("job")).orElse(false),
                    is(false));
            holder.close();
            c.check("stale.frees-nothing", cluster.isHeld("job"), is(true));
        });
        cluster.judgeTokens();
    }
}
