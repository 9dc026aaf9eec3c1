///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Reads with any two of their options give the status, bytes and headers that a small model says.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN RandomReads
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native s3 random
//CLAUSES 33 *.is-right 35 s3-get.is-right 36 s3-get.is-right

import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;
import static org.hamcrest.Matchers.*;

import http.Http;
import http.Percent;
import http.Reply;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kit.Case;
import kit.Digests;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.schedule.RandomRun;
import systems.schedule.RandomRuns;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

/** All copies are whole; 074 reads those that are not. */
class RandomReads {
    static void main(String[] args) {
        Case.run(args, RandomReads::check);
    }

    private static final String BUCKET = "random";
    private static final String PART = "part=all,first,last,half,whole,beyond";
    /** An etag or a date that fits, and those that just do not. */
    private static final String ETAGS = "=none,same,one-digit,shorter,former";

    private static final String DATES = "=none,same,second-before,second-after";
    private static final Vocabulary WORDS = new Vocabulary(3)
            .writes("empty", "put", "size=0")
            .writes("small", "put", "size=1,100,4096,65537")
            .writes("large", "put", "size=2097152")
            .deletes("delete")
            .reads("get", PART)
            .reads("s3-get", PART + ",number", "if-match" + ETAGS, "if-unmodified-since" + DATES)
            .reads("s3-get", PART + ",number", "if-none-match" + ETAGS, "if-modified-since" + DATES)
            .reads(
                    "s3-get",
                    "part=all,half,number",
                    "if-match=same,one-digit",
                    "if-none-match=same,one-digit",
                    "if-unmodified-since=none,same,second-before",
                    "if-modified-since=none,same,second-before")
            .reads(
                    "s3-get",
                    "part=all,half,number",
                    "if-match=none,same",
                    "if-none-match=none,former",
                    "override=cache-control,content-disposition,content-type,content-language,expires,all");
    private static final List<String> OVERRIDES =
            List.of("cache-control", "content-disposition", "content-type", "content-language", "expires");

    private record Value(byte[] body, String etag, String former) {}

    private final Case c;
    private final RimioCluster cluster;
    private final String folder;
    private final Map<String, Value> owed = new HashMap<>();

    RandomReads(Case c, RimioCluster cluster, RandomRun run) {
        this.c = c;
        this.cluster = cluster;
        folder = BUCKET + "/" + run.name() + "/k";
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            new RandomRuns(c, WORDS, 1).each(run -> {
                var judge = new RandomReads(c, cluster, run);
                run.follow(cluster, (ask, now) -> judge.asked(ask, judge.folder + ask.option("key")));
            });
        }
    }

    private void asked(Ask ask, String path) {
        RimioNode node = cluster.node(ask.number("node"));
        switch (ask.operation()) {
            case "put" -> {
                byte[] body = c.bytes(ask.number("size"));
                String etag = Digests.sha256(body);
                String former = owed.containsKey(path) ? owed.get(path).etag : etag;
                owed.put(path, new Value(body, etag, former.equals(etag) ? "0".repeat(64) : former));
                node.blobs().put(path, body);
            }
            case "delete" -> {
                owed.remove(path);
                node.blobs().delete(path);
            }
            default -> read(ask, path, node);
        }
    }

    private void read(Ask ask, String path, RimioNode node) {
        Value value = owed.getOrDefault(path, new Value(new byte[0], "0".repeat(64), "1".repeat(64)));
        String part = value.body.length == 0 ? "all" : ask.option("part");
        int[] range = range(part, value.body.length);
        List<String> query = new ArrayList<>(part.equals("number") ? List.of("partNumber", "1") : List.of());
        for (String header : overrides(ask)) query.addAll(List.of("response-" + header, "asked-" + header));
        Http.Request request = ask.operation().equals("get")
                ? node.blobs().raw("GET", "/blobs/" + path)
                : node.http().get("/" + path + Percent.queryOf(query.toArray(String[]::new)));
        if (!part.equals("all") && !part.equals("number"))
            request.header("range", "bytes=" + range[0] + "-" + (range[1] - 1));
        ask.options().forEach((name, kind) -> {
            if (name.startsWith("if-") && !kind.equals("none"))
                request.header(name, name.endsWith("match") ? etag(value, kind) : date(node, path, kind));
        });
        Reply get = request.send();
        String told = get.status() == 200 || get.status() == 206 ? flaw(ask, get, value, range) : "" + get.status();
        c.check(
                ask.operation() + ".is-right",
                told,
                is(in(owed.containsKey(path) ? wanted(ask, part) : List.of("404", "410"))));
    }

    private static List<String> overrides(Ask ask) {
        return OVERRIDES.stream()
                .filter(name -> Arrays.asList(name, "all").contains(ask.option("override")))
                .toList();
    }

    /** First byte, and the one after the last. */
    private static int[] range(String part, int size) {
        return switch (part) {
            case "first" -> new int[] {0, 1};
            case "last" -> new int[] {size - 1, size};
            case "half" -> new int[] {size / 2, size};
            case "beyond" -> new int[] {size, size + 1};
            default -> new int[] {0, size};
        };
    }

    private static String etag(Value value, String kind) {
        String shorter = value.etag.substring(0, value.etag.length() - 1);
        return '"'
                + switch (kind) {
                    case "same" -> value.etag;
                    case "former" -> value.former;
                    case "shorter" -> shorter;
                    default -> shorter + (value.etag.endsWith("0") ? "1" : "0");
                }
                + '"';
    }

    /** Replicas need not agree on the second, so the one that will be asked tells it. */
    private static String date(RimioNode node, String path, String kind) {
        Reply get = node.http().get("/" + path).header("range", "bytes=0-0").send();
        if (get.status() == 416) get = node.http().get("/" + path).send();
        ZonedDateTime own = get.findHeader("last-modified")
                .map(text -> ZonedDateTime.parse(text, RFC_1123_DATE_TIME))
                .orElse(ZonedDateTime.now(ZoneOffset.UTC));
        return RFC_1123_DATE_TIME.format(own.plusSeconds(kind.equals("same") ? 0 : kind.endsWith("after") ? 1 : -1));
    }

    private static String flaw(Ask ask, Reply get, Value value, int[] range) {
        if (range[1] > value.body.length) return get.status() == 200 ? "416" : "206 beyond the end";
        if (!Arrays.equals(get.body(), Arrays.copyOfRange(value.body, range[0], range[1]))) return "wrong bytes";
        if (!get.etag().equals(value.etag)) return "etag " + get.etag();
        String place = "bytes " + range[0] + "-" + (range[1] - 1) + "/" + value.body.length;
        if (get.status() == 206 && !get.header("content-range").equals(place)) return get.header("content-range");
        if (get.status() == 200 && get.body().length < value.body.length) return "200 with a part";
        return overrides(ask).stream()
                .filter(name -> !get.header(name).equals("asked-" + name))
                .map(name -> "without " + name)
                .findFirst()
                .orElse("right");
    }

    /** The first condition that fails decides. A date may be passed over where an etag was given (RFC 9110 §13.2.2). */
    private static List<String> wanted(Ask ask, String part) {
        Function<String, String> given = name -> ask.options().getOrDefault("if-" + name, "none");
        List<String> all = new ArrayList<>(part.equals("beyond") ? List.of("416") : List.of());
        if (!given.apply("match").matches("none|same")) return with(all, "412");
        if (given.apply("unmodified-since").equals("second-before")) {
            all.add("412");
            if (given.apply("match").equals("none")) return all;
        }
        if (given.apply("none-match").equals("same")) return with(all, "304");
        if (given.apply("modified-since").matches("same|second-after")) {
            all.add("304");
            if (given.apply("none-match").equals("none")) return all;
        }
        return part.equals("beyond") ? all : with(all, "right");
    }

    private static List<String> with(List<String> all, String more) {
        all.add(more);
        return all;
    }
}
