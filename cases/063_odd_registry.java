///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A registry with one record that makes no sense, and a node that comes late, change nothing of what is written, read and listed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN OddRegistry
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native quorum registry
//CLAUSES 1 *.put-is-read-everywhere 3 late.get-is-right 4 one-left.put-is-refused 5 *.put-has-its-quorum
//CLAUSES 15 late.list-is-complete 43 odd-state.* 60 new-field.*

import static java.nio.charset.StandardCharsets.UTF_8;
import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Reply;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kit.Case;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;

class OddRegistry {
    static void main(String[] args) {
        Case.run(args, OddRegistry::check);
    }

    private static final Map<String, String> RECORDS = new TreeMap<>(Map.of(
            "empty", "",
            "cut-off", "{\"node_id\": \"odd\", \"addr",
            "list", "[]",
            "without-address", "{\"node_id\": \"odd\", \"group_id\": \"g\", \"status\": \"Healthy\", \"slots\": []}",
            "unknown-status",
                    "{\"node_id\": \"odd\", \"group_id\": \"g\", \"address\": \"1:1\", \"status\": \"Odd\"}"));
    private static final int ASKED_EARLY = 2;
    private final Case c;
    private final RimioCluster cluster;
    private final Map<String, byte[]> written = new TreeMap<>();

    OddRegistry(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).prepare()) {
            var run = new OddRegistry(c, cluster);
            c.step("two of three nodes begin", run::early);
            c.step("the third comes late, and has all", run::late);
            RECORDS.forEach(
                    (kind, record) -> c.step("a record is " + kind.replace('-', ' '), () -> run.odd(kind, record)));
            c.step("a record is of another type", run::otherType);
            c.step("the record of a node is there twice", run::twice);
            c.step("the record of one node after the other is gone, or odd", run::missing);
            c.step("a record has a field that a later release may add", run::newField);
            c.step("a cluster with a longer name has a node in the same registry", run::neighbours);
            c.step("beside it, one node of three refuses to write", run::oneLeft);
            c.step("a state of the cluster that cannot be read is not replaced by a file", run::oddState);
        }
    }

    private List<RimioNode> living() {
        return cluster.nodes().stream().filter(RimioNode::isAlive).toList();
    }

    private void puts(String when) {
        for (RimioNode node : living()) {
            String path = "odd/" + when + "-" + cluster.nodes().indexOf(node);
            byte[] body = c.bytes(100 + written.size());
            Reply put = node.blobs().put(path, body);
            c.check(when + ".put-is-201", put.status(), is(201));
            c.check(when + ".put-has-its-quorum", put.number("committed_replicas"), greaterThanOrEqualTo(2L));
            written.put(path, body);
            for (RimioNode other : living())
                c.check(
                        when + ".put-is-read-everywhere",
                        other.blobs().get(path).body(),
                        sameBytes(body));
        }
    }

    void early() {
        cluster.node(1).start();
        for (int i = 0; i < ASKED_EARLY; i++) cluster.node(1).blobs().get("asked/" + i);
        cluster.node(2).launch();
        cluster.awaitReady();
        puts("early");
        cluster.node(1).blobs().put("odd/deleted", c.bytes(10));
        c.check(
                "early.delete-is-204",
                cluster.node(2).blobs().delete("odd/deleted").status(),
                is(oneOf(200, 204)));
    }

    void late() {
        RimioNode third = cluster.node(3);
        third.launch();
        cluster.awaitReady();
        List<String> listed =
                third.blobs().list("prefix", "odd/").json().path("items").findValuesAsText("path");
        c.check("late.list-is-complete", listed, is(List.copyOf(written.keySet())));
        written.forEach((path, body) ->
                c.check("late.get-is-right", third.blobs().get(path).body(), sameBytes(body)));
        c.check("late.get-deleted-is-410", third.blobs().get("odd/deleted").status(), is(oneOf(404, 410)));
        puts("late");
        for (int i = 0; i < ASKED_EARLY; i++) askedBefore("asked/" + i);
    }

    /** Node 1 was asked for it while it was alone, and must not go on by the members of that time. */
    private void askedBefore(String path) {
        for (RimioNode node : cluster.nodes()) {
            c.check(
                    "late.is-a-replica",
                    node.blobs().resolve(path).json().path("replicas").size(),
                    is(3));
            byte[] body = c.bytes(50);
            node.blobs().put(path, body);
            for (RimioNode other : living())
                c.check(
                        "asked-before.put-is-read-everywhere",
                        other.blobs().get(path).body(),
                        sameBytes(body));
        }
    }

    private void odd(String kind, String record) {
        for (String id : List.of("a-odd", "odd")) cluster.writeNodeRecord(id, record); // before and behind the others
        serves(kind);
    }

    private void serves(String kind) {
        puts(kind);
        Set<String> ids = cluster.nodes().stream().map(RimioNode::id).collect(Collectors.toSet());
        for (RimioNode node : cluster.nodes())
            c.check(kind + ".all-are-listed", cluster.healthyAsSeenBy(node).containsAll(ids), is(true));
    }

    private String key(String end) {
        return cluster.profile().keyPrefix() + ":" + cluster.config().namespace() + end;
    }

    private String record(RimioNode node) {
        return new String(cluster.redis().get(key(":nodes:" + node.id())), UTF_8);
    }

    void otherType() {
        for (String id : List.of("a-list", "odd-list")) cluster.redis().push(key(":nodes:" + id), "x");
        serves("other-type");
    }

    /** The copy is no further replica. */
    void twice() {
        for (RimioNode node : cluster.nodes()) cluster.writeNodeRecord("copy-of-" + node.id(), record(node));
        serves("twice");
        for (RimioNode node : cluster.nodes()) {
            c.check(
                    "twice.each-is-listed-once",
                    node.blobs().nodes().json().findValues("node_id"),
                    hasSize(cluster.nodes().size()));
            cluster.redis().delete(key(":nodes:copy-of-" + node.id()));
        }
    }

    /** A node knows itself without its record, and the others know it again as soon as the record is back. */
    void missing() {
        for (RimioNode node : cluster.nodes()) {
            String record = record(node);
            if (node == cluster.node(1)) cluster.redis().delete(key(":nodes:" + node.id()));
            else cluster.writeNodeRecord(node.id(), "{}");
            for (RimioNode writer : cluster.nodes()) {
                Reply put = writer.blobs().put("unlisted/" + node.id() + writer.id(), c.bytes(10));
                c.check("unlisted.put-has-its-quorum", put.number("committed_replicas"), greaterThanOrEqualTo(2L));
            }
            cluster.writeNodeRecord(node.id(), record);
            serves("listed-again");
        }
    }

    void newField() {
        RimioNode second = cluster.node(2);
        cluster.writeNodeRecord(second.id(), record(second).replaceFirst("\\{", "{\"zone\": \"a\", "));
        String state = new String(cluster.redis().get(key(":bootstrap:state")), UTF_8);
        cluster.redis()
                .set(
                        key(":bootstrap:state"),
                        state.replaceFirst("\\{", "{\"zone\": \"a\", ").getBytes(UTF_8));
        cluster.node(3).kill();
        c.require("new-field.node-starts", cluster.node(3).tryStart(), is("serves"));
        c.check("new-field.is-still-listed", cluster.healthyAsSeenBy(cluster.node(1)), hasItem(second.id()));
    }

    void neighbours() {
        String stranger = record(cluster.node(1)).replace(cluster.node(1).id(), "stranger");
        cluster.redis().set(key("-2:nodes:stranger"), stranger.getBytes(UTF_8));
        for (RimioNode node : cluster.nodes())
            c.check("neighbour.is-no-member", cluster.healthyAsSeenBy(node), not(hasItem("stranger")));
    }

    void oneLeft() {
        List<RimioNode> dead = cluster.nodes().subList(1, 3);
        dead.forEach(RimioNode::kill);
        for (String status : List.of("Healthy", "Degraded", "Unhealthy")) {
            for (RimioNode node : dead)
                cluster.writeNodeRecord(node.id(), record(node).replaceFirst("(\"status\": ?\")\\w+", "$1" + status));
            Reply put = cluster.node(1).blobs().put("odd/refused", c.bytes(10));
            c.check("one-left.put-is-refused", put.status(), is(503));
        }
    }

    void oddState() {
        for (String state : List.of("{\"initialized_at\": \"20", "{}")) {
            cluster.redis().set(key(":bootstrap:state"), state.getBytes(UTF_8));
            c.check("odd-state.start-exits-1", cluster.node(2).refusedStart(), is("exit 1"));
            c.check("odd-state.stays", new String(cluster.redis().get(key(":bootstrap:state")), UTF_8), is(state));
        }
    }
}
