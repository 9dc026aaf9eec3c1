///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Tags of an object are told as they were given, counted, copied and deleted.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Tags
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick
//CLAUSES 125 given.* later.* 126 counted.* 127 deleted.* 128 eleven.* 129 copied.*

import static org.hamcrest.Matchers.*;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kit.Case;
import software.amazon.awssdk.services.s3.model.Tag;
import systems.s3.JudgedBucket;

class S3Tags {
    static void main(String[] args) {
        Case.run(args, S3Tags::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Tags(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Tags(c);
        c.step("tags are kept, if the server can", run::tags);
    }

    private Map<String, String> of(String key) {
        Map<String, String> tags = new TreeMap<>();
        var told = s3.ask(s -> s.getObjectTagging(r -> r.bucket(s3.name()).key(s3.key(key))));
        if (told.result() != null) told.result().tagSet().forEach(t -> tags.put(t.key(), t.value()));
        return tags;
    }

    void tags() {
        s3.store("a", c.bytes(10));
        var first = s3.ask(s -> s.putObjectTagging(r ->
                r.bucket(s3.name()).key(s3.key("a")).tagging(t -> t.tagSet(tag("team", "blue"), tag("cost", "a b")))));
        s3.requireOffered("tags", first);
        c.check("later.are-told", of("a"), is(Map.of("team", "blue", "cost", "a b")));
        s3.put("b", c.bytes(10), r -> r.tagging("team=red&year=2026"));
        c.check("given.with-the-put", of("b"), is(Map.of("team", "red", "year", "2026")));
        c.check("counted.by-get", s3.get("b").header("x-amz-tagging-count"), is("2"));
        s3.ask(s -> s.copyObject(r -> r.sourceBucket(s3.name())
                .sourceKey(s3.key("b"))
                .destinationBucket(s3.name())
                .destinationKey(s3.key("c"))));
        c.check("copied.with-the-object", of("c"), is(Map.of("team", "red", "year", "2026")));
        var eleven = s3.ask(s -> s.putObjectTagging(r -> r.bucket(s3.name())
                .key(s3.key("a"))
                .tagging(t -> t.tagSet(
                        IntStream.range(0, 11).mapToObj(i -> tag("t" + i, "x")).toList()))));
        c.check("eleven.are-refused", eleven.status(), is(400));
        s3.ask(s -> s.deleteObjectTagging(r -> r.bucket(s3.name()).key(s3.key("b"))));
        c.check("deleted.are-gone", of("b"), is(Map.of()));
        c.check("deleted.object-stays", s3.head("b").status(), is(200));
    }

    private static Tag tag(String key, String value) {
        return Tag.builder().key(key).value(value).build();
    }
}
