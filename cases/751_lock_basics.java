///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A lock is refused while it is held, and free once its holder releases it or leaves; tokens grow.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockBasics
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS quick
//CLAUSES 1 held.* 2 free.* release.* closed.* 3 history.tokens-grow
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import kit.Case;
import systems.coordination.Coordination;
import systems.coordination.Participant;

class LockBasics {
    static void main(String[] args) {
        Case.run(args, LockBasics::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c);
        Participant a = cluster.lastingClient(), b = cluster.lastingClient();
        c.step("two clients at different nodes hand a lock to and fro", () -> {
            for (int round = 0; round < 12; round++) {
                Participant holder = round % 2 == 0 ? a : b, rival = round % 2 == 0 ? b : a;
                c.requireWithin(cluster.noticeBound(), "free.is-granted", () -> holder.tryLock("job"), is(true));
                c.check("held.is-refused", rival.tryLock("job"), is(false));
                c.check("release.is-confirmed", holder.release("job"), is(true));
            }
        });
        c.step("two locks have names that begin alike", () -> {
            c.check("free.is-granted", a.tryLock("report"), is(true));
            c.check("free.is-granted", b.tryLock("report-2"), is(true));
        });
        c.step("a holder closes its session", () -> {
            a.close();
            c.checkWithin(cluster.noticeBound(), "closed.frees-its-lock", () -> b.tryLock("report"), is(true));
            c.check("held.is-refused", cluster.isHeld("report-2"), is(true));
        });
        cluster.judgeTokens();
    }
}
