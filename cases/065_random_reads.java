///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Reads with any two of their options give the right bytes of small and large values, also where the asked node has lost them and another one has damaged ones.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN RandomReads
//DEPS ../lib/Casebook.java
//SYSTEM rimio
//NEEDS redis
//TAGS native s3 healing disk random
//CLAUSES 19 repair.brings-the-bytes 28 get.is-right 33 get.is-right 36 get.is-right

import static org.hamcrest.Matchers.*;

import fault.DiskFileCorrupted;
import fault.DiskFileRemoved;
import http.Http;
import http.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Digests;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.rimio.SlotDisk;
import systems.schedule.RandomRun;
import systems.schedule.RandomRuns;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

class RandomReads {
    static void main(String[] args) { Case.run(args, RandomReads::check); }

    private static final String BUCKET = "random";
    private static final String WRONG = "0".repeat(64);
    private static final Vocabulary WORDS = new Vocabulary(3)
        .writes("empty", "put", "size=0")
        .writes("small", "put", "size=1,100,4096,65537")
        .writes("large", "put", "size=1048576,2097152")
        .deletes("delete")
        .reads("get", "by=native,s3,s3-match,s3-none-match", "etag=same,other", "part=all,first,last,half",
            "disks=whole,lost,lost-and-damaged", "override=none,cache-control,content-disposition")
        .reads("repair", "disks=lost,damaged-elsewhere");
    private final Case c;
    private final RimioCluster cluster;
    private final String folder;
    private final Map<String, byte[]> owed = new HashMap<>();
    private final Map<String, Long> generations = new HashMap<>();

    RandomReads(Case c, RimioCluster cluster, RandomRun run) {
        this.c = c;
        this.cluster = cluster;
        folder = run.name() + "/k";
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            new RandomRuns(c, WORDS, 1).each(run -> {
                var judge = new RandomReads(c, cluster, run);
                run.follow(cluster, (ask, now) -> judge.asked(ask, judge.folder + ask.option("key")));
            });
        }
    }

    private void asked(Ask ask, String key) {
        RimioNode node = cluster.node(ask.number("node"));
        switch (ask.operation()) {
            case "put" -> {
                owed.put(key, c.bytes(ask.number("size")));
                generations.put(key, node.blobs().put(path(key), owed.get(key)).number("generation"));
            }
            case "delete" -> {
                owed.remove(key);
                node.blobs().delete(path(key));
            }
            default -> broken(ask, key, node);
        }
    }

    /** The node that is asked has lost the bytes, and another one has others; afterwards both have them as before. */
    private void broken(Ask ask, String key, RimioNode node) {
        boolean lost = owed.containsKey(key) && owed.get(key).length > 0 && !ask.option("disks").equals("whole");
        boolean damaged = lost && ask.option("disks").contains("damaged");
        RimioNode peer = cluster.node(ask.number("node") % 3 + 1);
        try (var gone = lost ? new DiskFileRemoved(part(node, key)).in(c) : null;
             var other = damaged ? new DiskFileCorrupted(part(peer, key), good -> c.bytes(500)).in(c) : null) {
            if (ask.operation().equals("get")) c.check("get.is-right", given(ask, key, node), is(wanted(ask, key)));
            else if (lost) repair(key, node, damaged ? cluster.node((ask.number("node") + 1) % 3 + 1) : peer);
        }
    }

    private void repair(String key, RimioNode node, RimioNode source) {
        node.internal().repair(cluster.slotOf(path(key)), source.id(), List.of(path(key)), false);
        byte[] there = node.disk().read(cluster.slotOf(path(key)), path(key), generations.get(key));
        c.check("repair.brings-the-bytes", word(there), is(word(owed.get(key))));
    }

    private Path part(RimioNode node, String key) {
        int slot = cluster.slotOf(path(key));
        Path place = node.disk().generationFolder(slot, path(key), generations.get(key));
        c.checkWithin(Duration.ofSeconds(5), "put.reaches-every-disk", () -> SlotDisk.filesBelow(place).size(), is(1));
        return node.disk().onlyPart(slot, path(key), generations.get(key));
    }

    private static String path(String key) { return BUCKET + "/" + key; }

    private static String word(byte[] all) { return all == null ? "nothing" : all.length + " " + Digests.sha256(all); }

    private static String word(Reply get) {
        if (get.status() == 404 || get.status() == 410) return "nothing";
        return get.status() == 200 || get.status() == 206 ? word(get.body()) : "status " + get.status();
    }

    /** First byte, and the one after the last. */
    private static int[] range(Ask ask, byte[] body) {
        return switch (ask.option("part")) {
            case "first" -> new int[] {0, 1};
            case "last" -> new int[] {body.length - 1, body.length};
            case "half" -> new int[] {body.length / 2, body.length};
            default -> new int[] {0, body.length};
        };
    }

    private String given(Ask ask, String key, RimioNode node) {
        byte[] body = owed.getOrDefault(key, new byte[0]);
        List<String> headers = new ArrayList<>();
        int[] range = range(ask, body);
        if (body.length > 0 && !ask.option("part").equals("all"))
            headers.addAll(List.of("range", "bytes=" + range[0] + "-" + (range[1] - 1)));
        String by = ask.option("by");
        if (by.equals("native") && headers.isEmpty()) return word(node.blobs().get(path(key)));
        if (by.equals("native")) return word(node.blobs().getRange(path(key), headers.get(1)));
        String etag = ask.option("etag").equals("same") ? Digests.sha256(body) : WRONG;
        if (by.endsWith("match")) headers.addAll(List.of(by.replace("s3", "if"), '"' + etag + '"'));
        String override = ask.options().getOrDefault("override", "none");
        if (override.equals("none")) return word(node.s3().get(BUCKET, key, headers.toArray(String[]::new)));
        Http.Request request = node.http().get("/" + path(key) + "?response-" + override + "=asked");
        for (int i = 0; i < headers.size(); i += 2) request.header(headers.get(i), headers.get(i + 1));
        Reply get = request.send();
        return word(get) + (get.status() >= 300 || get.header(override).equals("asked") ? "" : " without " + override);
    }

    private String wanted(Ask ask, String key) {
        if (!owed.containsKey(key)) return word((byte[]) null);
        String condition = ask.option("by") + " " + ask.option("etag");
        if (condition.equals("s3-match other")) return "status 412";
        if (condition.equals("s3-none-match same")) return "status 304";
        byte[] all = owed.get(key);
        return word(all.length == 0 ? all : Arrays.copyOfRange(all, range(ask, all)[0], range(ask, all)[1]));
    }
}
