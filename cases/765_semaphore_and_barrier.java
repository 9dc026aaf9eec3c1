///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A semaphore grants as many permits as it has, and gets them back from the dead; a barrier waits for all parties.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN SemaphoreAndBarrier
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS faults
//CLAUSES 18 permit.* 19 barrier.*
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import driver.CoordinationServer.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import kit.Case;
import kit.Skipped;
import systems.coordination.Coordination;
import systems.coordination.Participant;

class SemaphoreAndBarrier {
    static void main(String[] args) {
        Case.run(args, SemaphoreAndBarrier::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c);
        if (!cluster.has(Feature.SEMAPHORES) && !cluster.has(Feature.BARRIERS))
            throw new Skipped("the driver promises neither SEMAPHORES nor BARRIERS in features()");
        Participant a = cluster.lastingClient(), b = cluster.lastingClient();
        cluster.step(Feature.SEMAPHORES, "three clients want two permits; one releases, and one dies", () -> {
            Participant dies = cluster.client();
            Duration bound = dies.lease().plus(cluster.noticeBound());
            for (Participant one : List.of(a, dies))
                c.requireWithin(bound, "permit.free-is-granted", () -> one.tryAcquire("slots", 2), is(true));
            c.check("permit.third-is-refused", b.tryAcquire("slots", 2), is(false));
            a.release("slots");
            c.checkWithin(bound, "permit.free-is-granted", () -> b.tryAcquire("slots", 2), is(true));
            dies.cut();
            c.checkWithin(bound, "permit.free-is-granted", () -> a.tryAcquire("slots", 2), is(true));
        });
        cluster.step(Feature.BARRIERS, "two parties wait at a barrier until the third one arrives", () -> {
            List<Future<?>> parties = new ArrayList<>(List.of(a.arrive("start", 3), b.arrive("start", 3)));
            Supplier<Long> passed = () -> parties.stream()
                    .filter(one -> one.state() == Future.State.SUCCESS)
                    .count();
            c.checkThroughout(cluster.seconds(2), "barrier.holds-two", passed, is(0L));
            parties.add(cluster.lastingClient().arrive("start", 3));
            c.checkWithin(cluster.noticeBound(), "barrier.opens-for-three", passed, is(3L));
        });
    }
}
