///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A list has exactly the keys that begin so, in the order of their bytes, and its pages together have each of them once.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Lists
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 55 prefix.* 56 order.* 57 pages.* 58 no-keys.* 59 each.* 60 start-after.* 61 encoded.* 62 marker.*

import static org.hamcrest.Matchers.*;

import java.util.ArrayList;
import java.util.List;
import kit.Case;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;
import systems.s3.JudgedBucket;
import systems.s3.SdkAnswer;

class S3Lists {
    static void main(String[] args) {
        Case.run(args, S3Lists::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Lists(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    /** By the bytes of UTF-8: capitals come before small letters, ASCII before the rest, and U+FF5E before U+1F600, which UTF-16 has the other way round. */
    private static final List<String> KEYS =
            List.of("l/-", "l/0", "l/10", "l/9", "l/A", "l/Z", "l/a-b", "l/a/b", "l/a0", "l/b", "l/é", "l/～", "l/😀");

    static void check(Case c) {
        var run = new S3Lists(c);
        c.step("a list has the keys in order", run::whole);
        c.step("its pages have each key once", run::pages);
        c.step("it can begin behind any key", run::begins);
        c.step("keys can be told percent-encoded", run::encoded);
    }

    void whole() {
        for (String key : KEYS.reversed()) s3.store(key, c.bytes(KEYS.indexOf(key) + 1));
        s3.store("other", c.bytes(1));
        SdkAnswer<ListObjectsV2Response> list = s3.list("l/", r -> {});
        c.check("prefix.exactly-those-keys", s3.keys(list), containsInAnyOrder(KEYS.toArray()));
        c.check(
                "prefix.may-be-a-part-of-a-name",
                s3.keys(s3.list("l/a", r -> {})),
                containsInAnyOrder("l/a-b", "l/a/b", "l/a0"));
        c.check("prefix.of-nothing", s3.keys(s3.list("l/zz", r -> {})), is(empty()));
        c.check("order.by-bytes", s3.keys(list), is(KEYS));
        c.check(
                "each.has-its-size",
                list.value(l ->
                        l.contents().stream().map(o -> (int) (long) o.size()).toList()),
                is(s3.keys(list).stream().map(k -> KEYS.indexOf(k) + 1).toList()));
        c.check(
                "each.has-its-etag",
                list.value(l -> l.contents().stream().map(S3Object::eTag).toList()),
                is(s3.keys(list).stream()
                        .map(k -> s3.head(k).value(h -> h.eTag()))
                        .toList()));
        c.check(
                "each.has-its-time",
                list.value(
                        l -> l.contents().stream().map(S3Object::lastModified).toList()),
                everyItem(notNullValue()));
    }

    void pages() {
        for (int size : new int[] {1, 5, KEYS.size()}) {
            List<String> seen = new ArrayList<>();
            String token = null;
            for (int page = 0; page == 0 || token != null && page <= KEYS.size(); page++) {
                String from = token;
                var list = s3.list("l/", r -> r.maxKeys(size).continuationToken(from));
                seen.addAll(s3.keys(list));
                token = list.value(ListObjectsV2Response::nextContinuationToken);
                c.check("pages.have-no-more-keys-than-asked", s3.keys(list).size(), lessThanOrEqualTo(size));
                c.check(
                        "pages.token-exactly-when-truncated",
                        token != null,
                        is(list.value(ListObjectsV2Response::isTruncated)));
            }
            c.check("pages.have-each-key-once", seen, containsInAnyOrder(KEYS.toArray()));
        }
        var none = s3.list("l/", r -> r.maxKeys(0));
        c.check("no-keys.answers-200", none.status(), is(200));
        c.check("no-keys.has-none", s3.keys(none), is(empty()));
    }

    void begins() {
        c.check(
                "start-after.a-key",
                s3.keys(s3.list("l/", r -> r.startAfter(s3.key("l/a/b")))),
                containsInAnyOrder(after("l/a/b")));
        c.check(
                "start-after.a-key-that-is-not-there",
                s3.keys(s3.list("l/", r -> r.startAfter(s3.key("l/a.")))),
                containsInAnyOrder(after("l/a-b")));
        var old = s3.ask(
                s -> s.listObjects(r -> r.bucket(s3.name()).prefix(s3.key("l/")).marker(s3.key("l/a/b"))));
        c.check(
                "marker.goes-on-after-it",
                old.value(l -> l.contents().stream()
                        .map(o -> o.key().substring(s3.key("").length()))
                        .toList()),
                containsInAnyOrder(after("l/a/b")));
    }

    private static Object[] after(String key) {
        return KEYS.subList(KEYS.indexOf(key) + 1, KEYS.size()).toArray();
    }

    /** The SDK decodes what it asked for by itself, so that the answer is read as it came. */
    void encoded() {
        s3.store("e/a b+c&d", c.bytes(1));
        var list = s3.list("e/", r -> r.encodingType(EncodingType.URL));
        String text = list.replies().isEmpty() ? "" : list.replies().getFirst().text();
        c.check("encoded.says-so", text, containsString("<EncodingType>url</EncodingType>"));
        c.check(
                "encoded.key",
                text,
                anyOf(
                        containsString("e/a%20b%2Bc%26d<"),
                        containsString("e/a+b%2Bc%26d<"),
                        containsString("e%2Fa%20b%2Bc%26d<"),
                        containsString("e%2Fa+b%2Bc%26d<")));
        c.check("encoded.is-read-as-it-was", s3.keys(list), contains("e/a b+c&d"));
    }
}
