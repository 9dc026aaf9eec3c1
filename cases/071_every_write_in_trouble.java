///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION In each trouble, each write by each interface is done in full or refused, also when it is sent again.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN EveryWriteInTrouble
//DEPS ../lib/Casebook.java
//SYSTEM rimio
//NEEDS redis
//TAGS native s3 quorum archive faults
//CLAUSES 1 *.is-read-everywhere 4 *.is-refused-or-done-in-full 6 *.again-is-done* 26 archive-is-away.*
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import http.Relay;
import http.Reply;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import kit.Case;
import kit.Digests;
import systems.redis.RedisStore;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;

/** A peer that fails every request is judged by 062; here it may fail one kind of request and take the others. */
class EveryWriteInTrouble {
    static void main(String[] args) { Case.run(args, EveryWriteInTrouble::check); }

    private static final Duration COPIED = Duration.ofSeconds(3);
    private static final String IN_FULL = "done in full";
    /** The last way is native, too. After the trouble it puts other bytes of the same length, also for a delete. */
    private static final List<String> WAYS = List.of("native", "write-id", "s3", "changed");
    private static final List<String> WRITES = List.of("create", "overwrite", "delete");

    private record Trouble(String name, Runnable begin, Runnable end) {}

    /** @param body null for a delete */
    private record Write(String bucket, String kind, String way, byte[] body) {
        String key() { return kind + "-by-" + way; }

        Write with(byte[] other) { return new Write(bucket, kind, way, other); }

        String value() { return body == null ? "deleted" : Digests.sha256(body); }

        String path() { return bucket + "/" + key(); }

        Reply to(RimioNode node) {
            if (way.equals("s3")) return body == null ? node.s3().delete(bucket, key())
                : node.s3().put(bucket, key(), body);
            if (!way.equals("write-id")) return body == null ? node.blobs().delete(path())
                : node.blobs().put(path(), body);
            return body == null ? node.blobs().delete(path(), "w1") : node.blobs().put(path(), body, "w1");
        }
    }

    private final Case c;
    private final RimioCluster cluster;
    private final RimioNode asked;
    private final List<RimioNode> peers;

    EveryWriteInTrouble(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        asked = cluster.node(1);
        peers = cluster.nodes().subList(1, cluster.nodes().size());
    }

    static void check(Case c) {
        var wanted = Rimio.cluster(c).nodes(3).minWriteReplicas(2).totalSlots(1).relayed();
        try (var cluster = wanted.archive("cb-071-" + RedisStore.uniqueNumber()).start()) {
            var run = new EveryWriteInTrouble(c, cluster);
            for (Trouble trouble : run.troubles()) c.step(trouble.name.replace('-', ' '), () -> run.judge(trouble));
        }
    }

    private List<Trouble> troubles() {
        return List.of(
            refusing("peers-take-no-part", 500, it -> it.method().equals("PUT") && it.path().contains("/parts/")),
            refusing("peers-take-no-head", 500, it -> it.method().equals("PUT") && it.path().endsWith("heads")),
            refusing("peers-are-too-busy", 429, it -> true),
            refusing("peers-know-no-route", 404, it -> true),
            new Trouble("archive-is-away", cluster.archive()::shut, cluster.archive()::open));
    }

    private Trouble refusing(String name, int status, Predicate<Relay.Asked> which) {
        return new Trouble(name, () -> peers.forEach(peer -> peer.relay().refuse(status, which)),
            () -> peers.forEach(peer -> peer.relay().passOn()));
    }

    private void judge(Trouble trouble) {
        String id = trouble.name;
        List<Write> all = WRITES.stream().flatMap(kind -> WAYS.stream()
            .map(way -> new Write(id, kind, way, kind.equals("delete") ? null : c.bytes(300)))).toList();
        for (Write write : all) if (!write.kind.equals("create")) asked.blobs().put(write.path(), c.bytes(200));
        trouble.begin.run();
        for (Write write : all) for (int time = 0; time < 2; time++) {
            boolean refused = write.to(asked).status() >= 500;
            c.requireWithin(COPIED, id + ".is-refused-or-done-in-full", () -> refused ? "refused" : stored(write),
                is(oneOf("refused", IN_FULL)));
        }
        trouble.end.run();
        for (Write write : all) again(id, write.way.equals("changed") ? write.with(c.bytes(300)) : write);
    }

    private void again(String id, Write write) {
        c.requireWithin(Duration.ofSeconds(10), id + ".again-is-done", () -> write.to(asked).status(),
            is(oneOf(200, 201, 204)));
        c.requireWithin(COPIED, id + ".again-is-done-in-full", () -> stored(write), is(IN_FULL));
        for (RimioNode node : cluster.nodes()) {
            Reply get = node.blobs().get(write.path());
            String read = get.status() == 410 ? "deleted" : Digests.sha256(get.body());
            c.check(id + ".is-read-everywhere", read, is(write.value()));
        }
    }

    /** Looks at disks and archive without a request, since a read might mend them. */
    private String stored(Write write) {
        List<String> held = cluster.nodes().stream().map(node -> node.disk().holding(0, write.path()))
            .filter(it -> write.body == null ? it.startsWith("tombstone") : it.endsWith(write.value())).toList();
        if (held.size() < cluster.writeQuorum()) return write.key() + " is on " + held.size() + " disks";
        byte[] archived = cluster.archive().value(write.path(), Long.parseLong(held.getFirst().split(" ")[1]));
        return write.body == null || Arrays.equals(archived, write.body) ? IN_FULL : write.key() + " is not archived";
    }
}
