///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under drawn faults, settings and forms of SQL, a replicated database keeps the guarantees that it claims.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN SqlHunt
//DEPS ../lib/Casebook.java
//SYSTEM sql
//TAGS hunt faults random
//GATE include-random
//CLAUSES 1 commits.survive 3 commits.survive 4 primaries.* 5 replicas.have-no-diverged-rows 6 replicas.converge
//CLAUSES 7 transactions.are-atomic 8 *.is-kept 9 reads.are-fresh
//TIMEOUT 900
//LONG --minutes sets the time of a hunt, and --runs that of a replay
//MEMORY_MIB 700

import hunt.Hunt;
import kit.Case;
import systems.sql.SqlTarget;

class SqlHunt {
    static void main(String[] args) {
        Case.run(args, SqlHunt::check);
    }

    static void check(Case c) {
        Hunt.run(c, setup -> SqlTarget.start(c, setup));
    }
}
