///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under load, the server loses power again and again: what was acknowledged is there, and the rest as a whole or not at all.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN PowerLost
//DEPS ../lib/Casebook.java
//SYSTEM database
//TAGS faults durability power
//CLAUSES 17 acknowledged.* 13 *.whole *.gone
//TIMEOUT 240

import kit.Case;
import systems.Database;
import systems.database.Orders;

class PowerLost {
    static void main(String[] args) {
        Case.run(args, PowerLost::check);
    }

    static void check(Case c) {
        try (var database = Database.cluster(c).onLossyDisks().start()) {
            Orders.judgeAcross(c, database, "loss", database::losePower);
        }
    }
}
