///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Objects are written, read, deleted and listed in any order, with each pair of sizes, options and states, as a small model says.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3RandomRequests
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS core random
//GATE include-random
//CLAUSES 1 whole.is-right 8 missing.is-right 16 range.is-right 21 if-match.is-right 22 if-none-match.is-right
//CLAUSES 28 taken-key.* 30 other-etag.* 31 free-key.* 39 *.is-read-afterwards 98 delete.is-acknowledged
//CLAUSES 55 list.* 57 pages.* 60 start-after.* 64 folder-list.* 65 folder-pages.*

import static org.hamcrest.Matchers.*;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Digests;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import systems.s3.JudgedBucket;
import systems.s3.SdkAnswer;
import systems.schedule.Owed;
import systems.schedule.RandomRun;
import systems.schedule.RandomRuns;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

class S3RandomRequests {
    static void main(String[] args) {
        Case.run(args, S3RandomRequests::check);
    }

    private static final int MOST_PAGES = 100;
    private static final String WRONG = "\"" + "0".repeat(32) + "\"";
    private static final Vocabulary WORDS = new Vocabulary(1)
            .writes("small", "put", "size=0,1,4096,65537", "folder=none,one,two")
            .writes("large", "put", "size=1048576,6000000", "folder=none,one,two")
            .deletes("delete", "folder=none,one,two")
            .reads("refused", "if=match,none-match", "folder=none,one")
            .reads(
                    "get",
                    "part=all,first,last,half",
                    "if=nothing,match,none-match",
                    "etag=same,other",
                    "folder=none,one")
            .overall("list", "prefix=all,k,one", "after=nothing,key,gap", "limit=1,3,1000", "delimiter=none,slash");
    private final Case c;
    private final JudgedBucket s3;
    private final String folder;
    private final Owed owed = new Owed();
    private final Map<String, byte[]> bodies = new HashMap<>();
    private final Map<String, String> etags = new HashMap<>();

    S3RandomRequests(Case c, JudgedBucket s3, RandomRun run) {
        this.c = c;
        this.s3 = s3;
        folder = run.name() + "/";
    }

    static void check(Case c) {
        JudgedBucket s3 = JudgedBucket.of(c);
        new RandomRuns(c, WORDS, 1).each(run -> {
            var judge = new S3RandomRequests(c, s3, run);
            run.follow(null, (ask, now) -> judge.asked(ask));
        });
    }

    private void asked(Ask ask) {
        String below = ask.options().getOrDefault("folder", "none").replace("none", "");
        String key = folder + below + (below.isEmpty() ? "" : "/") + "k" + ask.option("key");
        switch (ask.operation()) {
            case "put" -> {
                byte[] body = c.bytes(ask.number("size"));
                etags.put(key, s3.store(key, body));
                bodies.put(key, body);
                owed.has(key, word(body));
            }
            case "delete" -> {
                c.check("delete.is-acknowledged", s3.delete(key).status(), is(204));
                owed.has(key, Owed.NOTHING);
            }
            case "refused" -> refused(ask, key);
            case "get" ->
                c.check(
                        kindOfGet(ask, key) + ".is-right",
                        word(s3.get(key, request -> options(ask, key, request))),
                        is(wanted(ask, key)));
            default -> list(ask);
        }
        if (ask.operation().matches("put|delete"))
            c.check(ask.operation() + ".is-read-afterwards", word(s3.get(key)), is(in(owed.of(key))));
    }

    private static String word(byte[] body) {
        return body.length + " bytes " + Digests.sha256(body);
    }

    private static String word(SdkAnswer<ResponseBytes<GetObjectResponse>> get) {
        if (get.result() != null) return word(get.result().asByteArray());
        return get.status() == 404 ? Owed.NOTHING : "status " + get.status();
    }

    private boolean isThere(String key) {
        return !owed.of(key).contains(Owed.NOTHING);
    }

    /** Its condition does not hold: it changes nothing. */
    private void refused(Ask ask, String key) {
        boolean match = ask.option("if").equals("match") || !isThere(key);
        int status = s3.put(key, c.bytes(20), r -> {
                    if (match) r.ifMatch(WRONG);
                    else r.ifNoneMatch("*");
                })
                .status();
        String kind = !isThere(key) ? "free-key" : match ? "other-etag" : "taken-key";
        c.check(kind + ".is-refused", status, is(in(isThere(key) ? List.of(412) : List.of(404, 412))));
        if (!c.check(kind + ".changes-nothing", word(s3.get(key)), is(in(owed.of(key))))) restore(key);
    }

    /** Undoes a write that should have been refused, so that later reads and lists are not blamed for it. */
    private void restore(String key) {
        if (isThere(key)) etags.put(key, s3.store(key, bodies.get(key)));
        else s3.delete(key);
    }

    /** The part of the request that decides the answer; each has a clause of its own. */
    private String kindOfGet(Ask ask, String key) {
        return switch (wanted(ask, key)) {
            case Owed.NOTHING -> "missing";
            case "status 412" -> "if-match";
            case "status 304" -> "if-none-match";
            default -> ask.option("part").equals("all") ? "whole" : "range";
        };
    }

    /** First byte, and the one after the last. */
    private int[] range(Ask ask, String key) {
        int size = isThere(key) ? bodies.get(key).length : 0;
        int from = ask.option("part").equals("last")
                ? size - 1
                : ask.option("part").equals("half") ? size / 2 : 0;
        return new int[] {Math.max(0, from), ask.option("part").equals("first") ? Math.min(1, size) : size};
    }

    private void options(Ask ask, String key, GetObjectRequest.Builder request) {
        int[] range = range(ask, key);
        if (range[1] > 0 && !ask.option("part").equals("all"))
            request.range("bytes=" + range[0] + "-" + (range[1] - 1));
        String etag = ask.option("etag").equals("same") ? etags.getOrDefault(key, WRONG) : WRONG;
        if (ask.option("if").equals("match")) request.ifMatch(etag);
        if (ask.option("if").equals("none-match")) request.ifNoneMatch(etag);
    }

    private String wanted(Ask ask, String key) {
        if (!isThere(key)) return Owed.NOTHING;
        String condition = ask.option("if") + " " + ask.option("etag");
        if (condition.equals("match other")) return "status 412";
        if (condition.equals("none-match same")) return "status 304";
        return word(Arrays.copyOfRange(bodies.get(key), range(ask, key)[0], range(ask, key)[1]));
    }

    /** Begins behind a key or gap outside of folders: within one, a list might show the folder or not. */
    private void list(Ask ask) {
        String prefix = folder + ask.option("prefix").replace("all", "");
        String delimiter = ask.option("delimiter").equals("slash") ? "/" : "";
        List<String> tops = owed.listed(prefix, "", "/").stream()
                .filter(key -> !key.endsWith("/"))
                .toList();
        boolean whole = ask.option("after").equals("nothing") || tops.isEmpty();
        String after =
                whole ? "" : tops.get(tops.size() / 2) + (ask.option("after").equals("gap") ? "!" : "");
        List<String> seen = new ArrayList<>();
        String token = null;
        for (int page = 0; page == 0 || token != null && page < MOST_PAGES; page++) {
            String from = token;
            var told = s3.list(
                    prefix,
                    r -> r.maxKeys(ask.number("limit"))
                            .continuationToken(from)
                            .delimiter(delimiter.isEmpty() ? null : delimiter)
                            .startAfter(after.isEmpty() ? null : s3.key(after)));
            seen.addAll(s3.keys(told));
            seen.addAll(s3.folders(told));
            token = told.value(ListObjectsV2Response::nextContinuationToken);
        }
        List<String> wanted = owed.listed(prefix, after, delimiter);
        boolean paged = wanted.size() > ask.number("limit");
        String kind = !whole
                ? "start-after"
                : delimiter.isEmpty() ? (paged ? "pages" : "list") : paged ? "folder-pages" : "folder-list";
        c.check(kind + ".is-complete", seen.stream().sorted().toList(), is(wanted));
    }
}
