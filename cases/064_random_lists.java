///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Lists with any two of their options show what a small model says, while keys are written and deleted.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN RandomLists
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS quick native s3 list random
//CLAUSES 14 list.* 41 s3-list.*

import static org.hamcrest.Matchers.*;

import com.fasterxml.jackson.databind.JsonNode;
import http.Reply;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.Digests;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.s3.S3Document;
import systems.schedule.Owed;
import systems.schedule.RandomRun;
import systems.schedule.RandomRuns;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

class RandomLists {
    static void main(String[] args) {
        Case.run(args, RandomLists::check);
    }

    private static final String BUCKET = "random";
    private static final int MOST_PAGES = 100;
    private static final String PREFIX = "prefix=all,k,one,one/,one/k";
    private static final String AFTER = "after=nothing,key,gap,far,deleted,prefix,within";
    private static final Vocabulary WORDS = new Vocabulary(3)
            .writes("written", "put", "by=native,s3", "folder=none,one,two")
            .deletes("delete", "by=native,s3", "folder=none,one,two")
            .overall("list", PREFIX, AFTER, "limit=1,3,40,1000", "deleted=true,false")
            .overall("s3-list", PREFIX, AFTER, "limit=1,3,40,1000", "delimiter=none,slash", "encoding=none,url");
    /** Names on both sides of a slash, and at both ends of the order of bytes. */
    private static final List<String> NEIGHBOURS = List.of("one", "one.", "one0", "one/~", "one/😀", "one/z/1", "😀");

    private final Case c;
    private final RimioCluster cluster;
    private final String folder;
    private final Owed owed = new Owed();
    /** The keys that ever had a value: whether a delete of another one leaves a tombstone is open. */
    private final Owed everWritten = new Owed();

    private int writes;

    RandomLists(Case c, RimioCluster cluster, RandomRun run) {
        this.c = c;
        this.cluster = cluster;
        folder = run.name() + " é/"; // a name that encoding-type=url changes
    }

    static void check(Case c) {
        try (var cluster =
                Rimio.cluster(c).nodes(3).minWriteReplicas(2).totalSlots(2).start()) {
            new RandomRuns(c, WORDS, 1).each(run -> {
                var judge = new RandomLists(c, cluster, run);
                judge.fill();
                run.follow(cluster, (ask, now) -> judge.asked(ask));
            });
            c.step("two neighbours differ in their letter case alone", () -> twins(c, cluster.node(1)));
        }
    }

    private static void twins(Case c, RimioNode node) {
        for (String key : List.of("A", "a")) node.s3().put("twins", key, c.bytes(9));
        List<String> paths = node.blobs().list("prefix", "twins/").json().findValuesAsText("path");
        c.check("list.is-complete", paths, contains("twins/A", "twins/a"));
        c.check("s3-list.is-complete", S3Document.of(node.s3().list("twins")).keys(), contains("A", "a"));
    }

    private void asked(Ask ask) {
        switch (ask.operation()) {
            case "put", "delete" -> changed(ask);
            case "list" -> list(ask);
            default -> s3List(ask);
        }
    }

    private RimioNode node(Ask ask, int page) {
        return cluster.node((ask.number("node") + page - 1) % 3 + 1);
    }

    /** With more deleted keys in a row than several pages hold. */
    private void fill() {
        for (String name : NEIGHBOURS) changed(cluster.node(1), false, true, folder + name);
        for (int i = 0; i < 16; i++)
            for (boolean put : List.of(true, false)) changed(cluster.node(1), false, put, folder + "k0-" + i);
    }

    private void changed(Ask ask) {
        String below = ask.option("folder").equals("none") ? "" : ask.option("folder") + "/";
        String key = folder + below + "k" + ask.option("key");
        changed(node(ask, 0), ask.option("by").equals("s3"), ask.operation().equals("put"), key);
    }

    private void changed(RimioNode node, boolean s3, boolean put, String key) {
        String path = BUCKET + "/" + key;
        byte[] body = c.bytes(key.contains("k0-") ? 0 : ++writes);
        Reply reply = put
                ? s3 ? node.s3().put(BUCKET, key, body) : node.blobs().put(path, body)
                : s3 ? node.s3().delete(BUCKET, key) : node.blobs().delete(path);
        c.check((put ? "put" : "delete") + ".is-acknowledged", reply.status(), is(oneOf(200, put ? 201 : 204)));
        owed.has(key, put ? body.length + " " + Digests.sha256(body) : Owed.NOTHING);
        if (put) everWritten.has(key, "something");
    }

    private String prefix(Ask ask) {
        return folder + ask.option("prefix").replace("all", "");
    }

    private String after(Ask ask) {
        if (ask.option("after").equals("far")) return folder + "a"; // before other keys than those of the prefix, too
        if (ask.option("after").equals("deleted")) return folder + "k0-1";
        if (ask.option("after").equals("prefix")) return prefix(ask).replaceFirst("/$", "");
        if (ask.option("after").equals("within")) return folder + "one/y";
        List<String> all = owed.listed(prefix(ask), "", "/").stream()
                .filter(key -> !key.endsWith("/"))
                .toList();
        if (ask.option("after").equals("nothing") || all.isEmpty()) return "";
        return all.get(all.size() / 2) + (ask.option("after").equals("gap") ? "!" : "");
    }

    /** Page by page, each from another node. */
    private void list(Ask ask) {
        List<String> seen = new ArrayList<>();
        List<String> deleted = new ArrayList<>();
        String cursor = after(ask).isEmpty() ? "" : BUCKET + "/" + after(ask);
        for (int page = 0; page == 0 || !cursor.isEmpty() && page < MOST_PAGES; page++) {
            List<String> query = new ArrayList<>(List.of("prefix", BUCKET + "/" + prefix(ask)));
            query.addAll(List.of("limit", ask.option("limit"), "include_deleted", ask.option("deleted")));
            if (!cursor.isEmpty()) query.addAll(List.of("cursor", cursor));
            JsonNode told =
                    node(ask, page).blobs().list(query.toArray(String[]::new)).json();
            c.check("list.keeps-its-limit", told.path("items").size(), lessThanOrEqualTo(ask.number("limit")));
            for (JsonNode item : told.path("items")) {
                String key = item.path("path").asText().substring(BUCKET.length() + 1);
                if (item.path("deleted").asBoolean()) deleted.add(key);
                else
                    seen.add(key + " " + item.path("size_bytes") + " "
                            + item.path("etag").asText());
            }
            cursor =
                    told.path("items").isEmpty() ? "" : told.path("next_cursor").asText("");
        }
        c.check("list.is-complete", seen, is(listed(ask, "")));
        List<String> once = everWritten.listed(prefix(ask), after(ask), "");
        List<String> gone =
                once.stream().filter(key -> owed.of(key).contains(Owed.NOTHING)).toList();
        if (ask.option("deleted").equals("false")) c.check("list.hides-deleted", deleted, empty());
        else
            c.check(
                    "list.shows-deleted",
                    deleted.stream().filter(once::contains).toList(),
                    is(gone));
    }

    /** Each key with its size and etag, and each common prefix. */
    private List<String> listed(Ask ask, String delimiter) {
        return owed.listed(prefix(ask), after(ask), delimiter).stream()
                .map(key -> key.endsWith("/")
                        ? key
                        : key + " " + owed.of(key).iterator().next())
                .toList();
    }

    private void s3List(Ask ask) {
        List<String> seen = new ArrayList<>();
        String delimiter = ask.option("delimiter").equals("slash") ? "/" : "";
        String token = "";
        for (int page = 0; page == 0 || !token.isEmpty() && page < MOST_PAGES; page++) {
            List<String> query = new ArrayList<>(List.of("prefix", prefix(ask), "max-keys", ask.option("limit")));
            if (!delimiter.isEmpty()) query.addAll(List.of("delimiter", delimiter));
            if (!after(ask).isEmpty()) query.addAll(List.of("start-after", after(ask)));
            if (isEncoded(ask)) query.addAll(List.of("encoding-type", "url"));
            if (!token.isEmpty()) query.addAll(List.of("continuation-token", token));
            S3Document told = S3Document.of(node(ask, page).s3().list(BUCKET, query.toArray(String[]::new)));
            seen.addAll(entries(ask, told));
            token = told.text("NextContinuationToken");
        }
        c.check(
                "s3-list.is-complete",
                seen.stream().sorted().toList(),
                is(listed(ask, delimiter).stream().sorted().toList()));
    }

    private static boolean isEncoded(Ask ask) {
        return "url".equals(ask.option("encoding"));
    }

    private String plain(Ask ask, String name) {
        if (!isEncoded(ask)) return name;
        c.check("s3-list.is-encoded", name, containsString("%C3%A9"));
        return URLDecoder.decode(name, StandardCharsets.UTF_8);
    }

    private List<String> entries(Ask ask, S3Document page) {
        List<String> all = new ArrayList<>();
        List<String> sizes = page.texts("Contents", "Size");
        List<String> etags = page.texts("Contents", "ETag");
        for (String key : page.keys())
            all.add(plain(ask, key) + " " + sizes.get(all.size()) + " "
                    + etags.get(all.size()).replace("\"", ""));
        page.texts("CommonPrefixes", "Prefix").forEach(prefix -> all.add(plain(ask, prefix)));
        boolean more = !page.text("NextContinuationToken").isEmpty();
        c.check("s3-list.keeps-its-limit", all.size(), lessThanOrEqualTo(ask.number("limit")));
        c.check(
                "s3-list.tells-of-its-page",
                List.of(plain(ask, page.text("Prefix")), page.text("KeyCount"), page.text("IsTruncated")),
                contains(prefix(ask), "" + all.size(), "" + more));
        return all;
    }
}
