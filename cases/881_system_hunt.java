///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under drawn faults, the services of a YAML file keep each acknowledged value, and serve again.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN SystemHunt
//DEPS ../lib/Casebook.java
//SYSTEM declared
//TAGS hunt faults random
//TIMEOUT 3600
//LONG --minutes sets the time of a hunt, and --runs that of a replay
//MEMORY_MIB 600

import hunt.Hunt;
import kit.Case;
import systems.declared.SystemTarget;

class SystemHunt {
    static void main(String[] args) {
        Case.run(args, SystemHunt::check);
    }

    static void check(Case c) {
        Hunt.run(c, SystemTarget.forHunt(c));
    }
}
