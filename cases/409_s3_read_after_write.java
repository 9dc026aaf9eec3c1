///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION What was put is there for the next read and the next list, and what was deleted is gone from both.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3ReadAfterWrite
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core race
//CLAUSES 39 put.* delete.* overwrite.* 40 list.*

import static org.hamcrest.Matchers.*;

import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.Together;
import systems.s3.JudgedBucket;

class S3ReadAfterWrite {
    static void main(String[] args) {
        Case.run(args, S3ReadAfterWrite::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3ReadAfterWrite(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final int CLIENTS = 4;
    private static final int ROUNDS = 10;

    static void check(Case c) {
        c.step("four clients put, look, delete and look again", new S3ReadAfterWrite(c)::all);
    }

    /** What each saw wrong, by the check that is about it. */
    private record Wrong(String check, String key) {}

    void all() {
        List<Wrong> wrong = Together.atOnce(CLIENTS, this::rounds).stream()
                .flatMap(List::stream)
                .toList();
        for (String check : List.of(
                "put.get-has-it",
                "put.head-has-it",
                "list.has-what-was-put",
                "overwrite.get-has-the-new-one",
                "delete.get-has-none",
                "delete.head-has-none",
                "list.has-not-what-was-deleted"))
            c.check(
                    check,
                    wrong.stream()
                            .filter(w -> w.check.equals(check))
                            .map(Wrong::key)
                            .toList(),
                    is(empty()));
    }

    private List<Wrong> rounds(int client) {
        List<Wrong> wrong = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            String key = "c" + client + "/" + i;
            String etag = s3.store(key, (key + " first").getBytes());
            note(
                    wrong,
                    "put.get-has-it",
                    key,
                    s3.signed("GET", key).send().header("etag").equals(etag));
            note(
                    wrong,
                    "put.head-has-it",
                    key,
                    s3.signed("HEAD", key).send().header("etag").equals(etag));
            note(
                    wrong,
                    "list.has-what-was-put",
                    key,
                    s3.keys("c" + client + "/").contains(key));
            String other = s3.store(key, (key + " second").getBytes());
            note(
                    wrong,
                    "overwrite.get-has-the-new-one",
                    key,
                    s3.signed("GET", key).send().header("etag").equals(other));
            s3.signed("DELETE", key).send();
            note(wrong, "delete.get-has-none", key, s3.signed("GET", key).send().status() == 404);
            note(
                    wrong,
                    "delete.head-has-none",
                    key,
                    s3.signed("HEAD", key).send().status() == 404);
            note(
                    wrong,
                    "list.has-not-what-was-deleted",
                    key,
                    !s3.keys("c" + client + "/").contains(key));
        }
        return wrong;
    }

    private static void note(List<Wrong> wrong, String check, String key, boolean holds) {
        if (!holds) wrong.add(new Wrong(check, key));
    }
}
