///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A list with a delimiter shows each folder once, however many pages it has.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3FoldersInLists
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 64 folders.* 65 folder-pages.each-folder-once 66 folder-pages.count-as-one* 67 dash.*

import static org.hamcrest.Matchers.*;

import java.util.ArrayList;
import java.util.List;
import kit.Case;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import systems.s3.JudgedBucket;

class S3FoldersInLists {
    static void main(String[] args) {
        Case.run(args, S3FoldersInLists::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3FoldersInLists(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3FoldersInLists(c);
        c.step("what shares a folder is shown as one", run::folders);
        c.step("a folder is on one page alone", run::pages);
        c.step("any character can be the delimiter", run::dash);
    }

    void folders() {
        for (String key : List.of("f/a/1", "f/a/2", "f/a/b/3", "f/b/1", "f/c", "f/d/1", "f/d/2", "f/e"))
            s3.store(key, c.bytes(1));
        var list = s3.list("f/", r -> r.delimiter("/"));
        c.check("folders.are-common-prefixes", s3.folders(list), containsInAnyOrder("f/a/", "f/b/", "f/d/"));
        c.check("folders.other-keys-are-listed", s3.keys(list), containsInAnyOrder("f/c", "f/e"));
        c.check(
                "folders.without-a-slash-it-is-the-folder",
                s3.folders(s3.list("f/a", r -> r.delimiter("/"))),
                contains("f/a/"));
    }

    void pages() {
        for (int size : new int[] {1, 2}) {
            List<String> seen = new ArrayList<>();
            String token = null;
            for (int page = 0; page == 0 || token != null && page < 10; page++) {
                String from = token;
                var list = s3.list("f/", r -> r.delimiter("/").maxKeys(size).continuationToken(from));
                List<String> both = new ArrayList<>(s3.folders(list));
                both.addAll(s3.keys(list));
                c.check("folder-pages.count-as-one", both.size(), lessThanOrEqualTo(size));
                c.check(
                        "folder-pages.count-as-one-in-key-count",
                        list.value(ListObjectsV2Response::keyCount),
                        is(both.size()));
                seen.addAll(both);
                token = list.value(ListObjectsV2Response::nextContinuationToken);
            }
            c.check("folder-pages.each-folder-once", seen, containsInAnyOrder("f/a/", "f/b/", "f/c", "f/d/", "f/e"));
        }
    }

    void dash() throws Exception {
        for (String key : List.of("d/2026-01", "d/2026-02", "d/2027-01", "d/x")) s3.store(key, c.bytes(1));
        var list = s3.list("d/", r -> r.delimiter("-"));
        s3.whereOffered("delimiters other than a slash", list, () -> {
            c.check("dash.common-prefixes", s3.folders(list), containsInAnyOrder("d/2026-", "d/2027-"));
            c.check("dash.other-keys", s3.keys(list), contains("d/x"));
        });
    }
}
