///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION An object that is overwritten all the time is never missing, and each read gives one version of it, whole and with its own ETag.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Overwrites
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core race
//CLAUSES 37 read.is-never-missing 38 read.is-one-version read.has-its-etag

import static org.hamcrest.Matchers.*;

import http.NoAnswer;
import http.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import kit.Case;
import kit.Digests;
import kit.Together;
import systems.s3.JudgedBucket;

class S3Overwrites {
    static void main(String[] args) {
        Case.run(args, S3Overwrites::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Overwrites(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final Duration TIME = Duration.ofSeconds(4);
    private static final int WRITERS = 2;
    private static final int READERS = 4;
    private final List<String> torn = new ArrayList<>();

    /** @param own the ETag that these bytes have by A4 */
    private record Read(int status, String version, String etag, String own) {}

    static void check(Case c) {
        c.step("two writers overwrite what four readers read", new S3Overwrites(c)::overwrite);
    }

    void overwrite() {
        write(0, 0);
        long end = System.nanoTime() + TIME.toNanos();
        List<Read> reads =
                Together.atOnce(WRITERS + READERS, i -> i < WRITERS ? writeUntil(end, i) : readUntil(end)).stream()
                        .flatMap(List::stream)
                        .toList();
        c.check(
                "read.somebody-read",
                reads.stream().filter(r -> r.status == 200).count(),
                greaterThan(0L));
        c.check(
                "read.is-never-missing",
                reads.stream().map(Read::status).distinct().toList(),
                not(hasItem(404)));
        c.check("read.is-one-version", torn, is(empty()));
        c.check(
                "read.has-its-etag",
                reads.stream()
                        .filter(r -> r.status == 200 && !r.own.equals(r.etag))
                        .limit(3)
                        .toList(),
                is(empty()));
    }

    /** Each version has one byte all over, and a length of its own; every fifth is larger than what a server writes at a time. */
    private void write(int writer, int number) {
        byte[] body = new byte[1000 + 2 * number + writer + (number % 5 == 0 ? 200_000 : 0)];
        Arrays.fill(body, (byte) ('a' + (2 * number + writer) % 26));
        s3.signed("PUT", "busy").body(body).send();
    }

    private static String version(byte[] body) {
        return body.length == 0 ? "nothing" : (char) body[0] + " x " + body.length;
    }

    private List<Read> writeUntil(long end, int writer) {
        for (int i = 1; System.nanoTime() < end; i++) write(writer, i);
        return List.of();
    }

    private List<Read> readUntil(long end) {
        List<Read> reads = new ArrayList<>();
        while (System.nanoTime() < end) {
            try {
                Reply get = s3.signed("GET", "busy").send();
                reads.add(new Read(
                        get.status(),
                        version(get.body()),
                        get.etag(),
                        HexFormat.of().formatHex(Digests.md5(get.body()))));
                if (get.status() == 200 && !isWhole(get.body())) tear(version(get.body()) + ", and other bytes");
            } catch (NoAnswer e) {
                tear("broken off: " + e.getMessage());
            }
        }
        return reads;
    }

    /** A piece of a version is none: no other one has its length. */
    private boolean isWhole(byte[] body) {
        for (byte b : body) if (b != body[0]) return false;
        int rest = body.length % 200_000 - 1000;
        return rest >= 0 && body.length > 0 && body[0] == 'a' + rest % 26;
    }

    private synchronized void tear(String what) {
        if (torn.size() < 3) torn.add(what);
    }
}
