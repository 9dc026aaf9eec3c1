///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Sessions and their locks leave no open file, thread, memory or temporary file behind.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockLeaks
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS leaks
//CLAUSES 21 equal-work.*
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import kit.Case;
import systems.coordination.Coordination;
import systems.coordination.Participant;

class LockLeaks {
    static void main(String[] args) {
        Case.run(args, LockLeaks::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c);
        c.witness("a lock is granted", cluster.lastingClient().tryLock("held"), is(true));
        c.step(
                "again and again a new client is refused, releases, and leaves",
                () -> cluster.judgeLeaks(() -> {
                    try (Participant client = cluster.lastingClient()) {
                        client.tryLock("held");
                        if (client.tryLock("released")) client.release("released");
                        client.tryLock("left");
                    }
                }));
    }
}
