///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under drawn faults, settings and forms of SQL, isolation and commits hold, and indexes, change feeds and backups agree with them.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN DatabaseHunt
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS hunt faults random
//GATE include-random
//CLAUSES 1 read-committed.is-kept 7 repeatable-read.is-kept 10 serializable.is-kept 12 commits.* 13 commits.* 17 commits.* 18 feed.misses-no-row feed.has-* 19 feed.is-in-commit-order 21 rows.* columns.* 22 index.* 23 restored.has-* 24 restored.takes-writes 28 prepared.* 29 feed.repeats-nothing
//TIMEOUT 900
//LONG --minutes sets the time of a hunt, and --runs that of a replay
//MEMORY_MIB 400

import hunt.Hunt;
import kit.Case;
import systems.Database;

class DatabaseHunt {
    static void main(String[] args) {
        Case.run(args, DatabaseHunt::check);
    }

    static void check(Case c) {
        Hunt.run(c, setup -> Database.huntTarget(c, setup));
    }
}
