///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A slash in a key is a character like any other: no object is there because another one seems to be below it.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3NoFolders
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 74 parent.* 75 beside.* 76 double-slash.* 100 delete-parent.* last-child.*

import static org.hamcrest.Matchers.*;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.Case;
import systems.s3.JudgedBucket;

class S3NoFolders {
    static void main(String[] args) {
        Case.run(args, S3NoFolders::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3NoFolders(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3NoFolders(c);
        c.step("dir is not there because dir/x is", run::parent);
        c.step("dir, dir/ and dir/x are three objects", run::beside);
        c.step("a//b is not a/b", run::doubled);
        c.step("nothing is deleted with another, and nothing is left of it", run::deleted);
    }

    void parent() {
        s3.store("dir/x", c.bytes(10));
        for (String key : List.of("dir", "dir/")) {
            c.check("parent.get-is-404", s3.get(key).status(), is(404));
            c.check("parent.head-is-404", s3.head(key).status(), is(404));
        }
        c.check("parent.is-not-listed", s3.keys("dir"), contains("dir/x"));
    }

    void beside() {
        together("beside", "both", "both/", "both/x");
    }

    void doubled() {
        together("double-slash", "a//b", "a/b");
    }

    private void together(String kind, String... keys) {
        Map<String, String> etags = new TreeMap<>();
        for (String key : keys) {
            var put = s3.put(key, c.bytes(10 + etags.size()));
            c.check(kind + ".are-stored", put.status(), is(200));
            etags.put(key, put.header("etag"));
        }
        etags.forEach((key, etag) ->
                c.check(kind + ".have-bytes-of-their-own", s3.get(key).header("etag"), is(etag)));
        c.check(kind + ".are-listed", s3.keys(keys[0].substring(0, 1)), containsInAnyOrder(keys));
    }

    void deleted() {
        s3.store("up/down", c.bytes(10));
        s3.delete("up");
        s3.delete("up/");
        c.check("delete-parent.child-stays", s3.get("up/down").status(), is(200));
        s3.delete("up/down");
        c.check("last-child.leaves-no-parent", s3.keys("up"), is(empty()));
        c.check("last-child.leaves-no-folder", s3.folders(s3.list("", r -> r.delimiter("/"))), not(hasItem("up/")));
    }
}
