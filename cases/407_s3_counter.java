///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A number that eight clients raise at once, each on condition that nobody else did meanwhile, loses nothing.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Counter
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core race
//CLAUSES 36 counter.*

import static org.hamcrest.Matchers.*;

import http.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import kit.Case;
import kit.Together;
import systems.s3.JudgedBucket;

class S3Counter {
    static void main(String[] args) {
        Case.run(args, S3Counter::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Counter(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final int CLIENTS = 8;
    private static final int TIMES_EACH = 10;
    private static final Duration LIMIT = Duration.ofSeconds(15);

    static void check(Case c) {
        c.step("eight clients raise one number", new S3Counter(c)::count);
    }

    void count() {
        s3.store("number", "0".getBytes(StandardCharsets.UTF_8));
        long deadline = System.nanoTime() + LIMIT.toNanos();
        List<Integer> written = Together.atOnce(CLIENTS, i -> raise(deadline)).stream()
                .flatMap(List::stream)
                .toList();
        c.check("counter.somebody-gets-on", written.size(), greaterThan(0));
        c.check("counter.no-number-is-written-twice", written.size() - new HashSet<>(written).size(), is(0));
        c.check("counter.has-every-step", s3.signed("GET", "number").send().text(), is("" + written.size()));
    }

    /** The numbers that this client wrote, as it was told. */
    private List<Integer> raise(long deadline) {
        List<Integer> written = new ArrayList<>();
        while (written.size() < TIMES_EACH && System.nanoTime() < deadline) {
            Reply now = s3.signed("GET", "number").send();
            if (now.status() != 200) continue; // 408 judges that
            int next = Integer.parseInt(now.text()) + 1;
            Reply put = s3.signed("PUT", "number")
                    .header("if-match", now.header("etag"))
                    .body("" + next)
                    .send();
            if (put.status() == 200) written.add(next);
        }
        return written;
    }
}
