///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Of sixteen writers who create one object at once, each on condition that there is none, exactly one succeeds.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3CreateRace
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core race
//CLAUSES 35 race.*

import static org.hamcrest.Matchers.*;

import http.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Case;
import kit.Together;
import systems.s3.JudgedBucket;

class S3CreateRace {
    static void main(String[] args) {
        Case.run(args, S3CreateRace::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3CreateRace(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final int WRITERS = 16;
    private static final int ROUNDS = 12;

    static void check(Case c) {
        var run = new S3CreateRace(c);
        c.step(
                "sixteen writers want one lock, " + ROUNDS + " times",
                () -> IntStream.range(0, ROUNDS).forEach(run::round));
    }

    private void round(int number) {
        String key = "lock-" + number;
        List<byte[]> bodies = Stream.generate(() -> c.bytes(100)).limit(WRITERS).toList();
        List<Reply> replies = Together.atOnce(
                WRITERS,
                i -> s3.signed("PUT", key)
                        .header("if-none-match", "*")
                        .body(bodies.get(i))
                        .send());
        List<Integer> winners = IntStream.range(0, WRITERS)
                .filter(i -> replies.get(i).status() == 200)
                .boxed()
                .toList();
        c.check("race.exactly-one-succeeds", winners.size(), is(1));
        c.check(
                "race.others-are-refused",
                replies.stream().map(Reply::status).filter(s -> s != 200).toList(),
                everyItem(is(oneOf(409, 412))));
        byte[] stored = s3.bytes(key);
        c.check(
                "race.object-is-the-winners",
                IntStream.range(0, WRITERS)
                        .filter(i -> Arrays.equals(bodies.get(i), stored))
                        .boxed()
                        .toList(),
                is(winners));
    }
}
