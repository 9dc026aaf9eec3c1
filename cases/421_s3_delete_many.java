///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION One request deletes many objects, whatever their keys, and tells of each.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3DeleteMany
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 101 named.* 102 missing.* 103 quiet.* 104 checksum.* 105 signs.* 106 thousand.*

import static org.hamcrest.Matchers.*;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Case;
import kit.Together;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import systems.s3.JudgedBucket;
import systems.s3.SdkAnswer;

class S3DeleteMany {
    static void main(String[] args) {
        Case.run(args, S3DeleteMany::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3DeleteMany(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3DeleteMany(c);
        c.step("all that are named go, and are told", run::named);
        c.step("in quiet mode only errors are told", run::quiet);
        c.step("keys are read as XML", run::signs);
        c.step("a thousand go at once", run::thousand);
    }

    private SdkAnswer<DeleteObjectsResponse> delete(boolean quiet, Stream<String> keys) {
        List<ObjectIdentifier> all =
                keys.map(k -> ObjectIdentifier.builder().key(s3.key(k)).build()).toList();
        return s3.ask(s -> s.deleteObjects(
                r -> r.bucket(s3.name()).delete(d -> d.objects(all).quiet(quiet))));
    }

    private List<String> told(SdkAnswer<DeleteObjectsResponse> answer) {
        return answer.result() == null
                ? List.of()
                : answer.result().deleted().stream()
                        .map(DeletedObject::key)
                        .map(k -> k.substring(s3.key("").length()))
                        .toList();
    }

    /** The SDK sends a checksum, and no MD5. */
    void named() {
        for (String key : List.of("d/1", "d/2", "d/3")) s3.store(key, c.bytes(10));
        var deleted = delete(false, Stream.of("d/1", "d/2", "d/never"));
        c.check("checksum.is-enough", deleted.status() + " " + deleted.errorCode(), is("200 "));
        c.check("named.are-told", told(deleted), hasItems("d/1", "d/2"));
        c.check("named.are-gone-and-no-others", s3.keys("d/"), contains("d/3"));
        c.check("missing.is-told-as-deleted", told(deleted), hasItem("d/never"));
    }

    void quiet() {
        s3.store("q", c.bytes(10));
        var deleted = delete(true, Stream.of("q"));
        c.check("quiet.answers-200", deleted.status(), is(200));
        c.check("quiet.tells-nothing", told(deleted), is(empty()));
        c.check("quiet.is-gone", s3.head("q").status(), is(404));
    }

    void signs() {
        String[] keys = {"s/a&b", "s/a<b>", "s/\"a\"", "s/a'b", "s/&amp;"};
        for (String key : keys) s3.store(key, c.bytes(10));
        c.check("signs.are-told", told(delete(false, Arrays.stream(keys))), containsInAnyOrder(keys));
        c.check("signs.are-gone", s3.keys("s/"), is(empty()));
    }

    void thousand() {
        Together.share(4, 1000, i -> s3.store("t/" + i, new byte[] {1}));
        c.check("thousand.are-listed", s3.keys("t/").size(), is(1000));
        c.check(
                "thousand.are-told",
                told(delete(false, IntStream.range(0, 1000).mapToObj(i -> "t/" + i)))
                        .size(),
                is(1000));
        c.check("thousand.are-gone", s3.keys("t/"), is(empty()));
    }
}
