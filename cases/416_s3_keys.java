///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION An object is found, listed, copied and deleted by exactly the key that it was given, whatever characters are in it.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Keys
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 68 sign-* plus.* space.* at.* 69 letters-* 70 percent.* 71 letter-case.* 72 longest.* 73 too-long.* 77 *.can-be-copied 98 *.can-be-deleted

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.util.LinkedHashMap;
import java.util.Map;
import kit.Case;
import systems.s3.JudgedBucket;

class S3Keys {
    static void main(String[] args) {
        Case.run(args, S3Keys::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Keys(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Keys(c);
        run.names.forEach((kind, key) -> c.step("key " + key, () -> run.kept(kind, key)));
        c.step("keys that a careless server takes for the same are not", run::twins);
        c.step("a key has up to 1,024 bytes", run::length);
    }

    private final Map<String, String> names = new LinkedHashMap<>(Map.of(
            "space",
            "a b",
            "plus",
            "a+b",
            "at",
            "me@home",
            "sign-others",
            "&=:,;$!'()*~",
            "letters-umlauts",
            "Grüße",
            "letters-others",
            "日本/Ж/😀",
            "percent",
            "100%41"));

    private void kept(String kind, String name) {
        String key = "k/" + name;
        byte[] body = c.bytes(40);
        c.check(kind + ".is-stored", s3.put(key, body).status(), is(200));
        c.check(kind + ".is-found", s3.bytes(key), sameBytes(body));
        c.check(kind + ".is-listed", s3.keys("k/"), contains(key));
        var copied = s3.ask(s -> s.copyObject(r -> r.sourceBucket(s3.name())
                .sourceKey(s3.key(key))
                .destinationBucket(s3.name())
                .destinationKey(s3.key("copy"))));
        c.check(kind + ".can-be-copied", copied.status() + " " + copied.errorCode(), is("200 "));
        c.check(kind + ".can-be-copied", s3.bytes("copy"), sameBytes(body));
        s3.delete(key);
        c.check(kind + ".can-be-deleted", s3.keys("k/"), is(empty()));
    }

    /** Each in place of its twin would show. */
    void twins() {
        Map<String, String> twins =
                Map.of("percent", "p/100%41 p/100A", "letter-case", "c/Makefile c/makefile", "plus", "s/a+b s/a%20b");
        twins.forEach((kind, both) -> {
            String[] keys = both.split(" ");
            byte[] first = c.bytes(30);
            s3.put(keys[0], first);
            s3.put(keys[1], c.bytes(31));
            c.check(kind + ".is-not-its-twin", s3.bytes(keys[0]), sameBytes(first));
            c.check(kind + ".twins-are-listed", s3.keys(keys[0].substring(0, 2)), containsInAnyOrder(keys[0], keys[1]));
        });
    }

    /** In parts, as file systems have shorter names. */
    void length() {
        String key = "n/" + "0123456789/".repeat(100);
        String longest = key.substring(0, 1023 - s3.key("").length()) + "z";
        c.check("longest.is-stored", s3.put(longest, c.bytes(20)).status(), is(200));
        c.check("longest.is-found", s3.head(longest).status(), is(200));
        c.check("longest.is-listed", s3.keys("n/"), contains(longest));
        c.check("too-long.is-refused", s3.put(longest + "z", c.bytes(20)).status(), is(400));
    }
}
