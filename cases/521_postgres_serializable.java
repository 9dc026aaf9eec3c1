///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION PostgreSQL 12.3 commits two serializable transactions that each missed what the other wrote; 12.6 refuses one of them.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN PostgresSerializable
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS quick published-bugs

import history.transactions.Judgement;
import java.util.Optional;
import kit.Case;
import systems.Database;
import systems.database.Stories;
import systems.published.Releases;

/** Source: https://jepsen.io/analyses/postgresql-12.3. Mended in 12.4 and 9.5.23 to 11.9. */
class PostgresSerializable {
    static void main(String[] args) {
        Case.run(args, PostgresSerializable::check);
    }

    static void check(Case c) {
        new Releases("12.3.0", "12.6.0").judge(c, run -> missed(c, run.release()));
    }

    private static Optional<String> missed(Case c, String release) {
        try (var database = Database.cluster(c).postgres(release).start()) {
            return Stories.missedAndOverwritten(database).judge() instanceof Judgement.Broken broken
                    ? Optional.of(broken.toString())
                    : Optional.empty();
        }
    }
}
