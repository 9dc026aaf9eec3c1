package systems.s3;

import cluster.Cluster;
import cluster.Node;
import cluster.Port;
import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Addresses;
import deploy.Deployed;
import deploy.Deployment;
import fault.BreakableNode;
import http.Http;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.Skipped;
import links.Link;
import links.Links;
import links.Question;
import systems.s3.products.S3Place;
import systems.s3.products.SeaweedFs;

/** A bucket on three nodes, two of which keep each object. Node 1 serves S3; the others can be broken, and are reached over links. */
public final class SpreadBucket implements Deployed {
    private static final List<Integer> OTHERS = List.of(2, 3);
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration LOOK_LIMIT = Duration.ofSeconds(2);
    private final Case c;
    private final SeaweedFs product;
    private final S3Start start;
    private final ServedS3 first;
    private final List<Link> wanted = new ArrayList<>();
    private final List<Node> nodes;
    private final Deployment deployment;
    private final JudgedBucket bucket;

    private SpreadBucket(Case c, SeaweedFs product) {
        this.c = c;
        this.product = product;
        start = new S3Start(c, product, c.options().binary());
        JudgedServer server = JudgedServer.alone(c, S3Start.Wish.COPIES);
        deployment = server.deployment();
        first = server.served().orElseThrow();
        nodes = OTHERS.stream().map(this::prepare).toList();
        Links links = Links.open(c, wanted);
        deployment.connectBy(() -> links);
        c.setUp(this::join);
        bucket = JudgedBucket.made(c, server);
    }

    /** Skipped for a product that is one process, and for a server of others. */
    public static SpreadBucket of(Case c) {
        if (JudgedServer.product(c.options()) instanceof SeaweedFs cluster) return new SpreadBucket(c, cluster);
        throw new Skipped(
                JudgedServer.product(c.options()).name() + " is one process; --target seaweedfs can have more");
    }

    private Node prepare(int id) {
        var pair = c.closeAtEnd(new Addresses(List.of(1, id), true, ""));
        for (int i = 0; i < SeaweedFs.PORTS_OF_OTHERS; i++)
            pair.forPeers("port" + i, i == 0 ? Question.HTTP : Question.HTTP2, 0);
        pair.between().stream().filter(link -> link.from().equals("1")).forEach(wanted::add);
        List<Port> ports = pair.boundBy(id);
        String known = Addresses.host(true, 1, id);
        String name = product.name() + "-" + id;
        Path folder = deployment.folder(name);
        S3Place own = new S3Place(
                folder, ports, first.place().accessKeyId(), first.place().secretAccessKey(), true, false);
        c.closeAtEnd(new Strays(product.straysOfOther(own)));
        Node node = deployment.add(
                name, _ -> start.launch(own, start.program().with(product.joining(first.place(), own, known))));
        return deployment
                .manage("storage", new BreakableNode(c, node, () -> answers(node)))
                .process();
    }

    private void join() {
        c.closeAtEnd(new Cluster(nodes));
        deployment.launch(OTHERS);
        for (Node node : nodes)
            Wait.until(node.id() + " serves", START_LIMIT, node, () -> Seen.when(answers(node), "no answer"));
        try (var http = new Http("s3", first.bucket().endpoint(), START_LIMIT, c.trail())) {
            Wait.until("objects are stored on two nodes", START_LIMIT, first.node(), () -> {
                int status = new SignedRequest(
                                http,
                                first.bucket(),
                                "PUT",
                                "/" + first.bucket().name() + "/joined")
                        .body("x")
                        .within(LOOK_LIMIT)
                        .send()
                        .status();
                return status == 200 ? Seen.done(true) : Seen.notYet("status " + status);
            });
        }
    }

    private boolean answers(Node node) {
        return Http.probe(node.address(), SeaweedFs.HEALTH, LOOK_LIMIT).isPresent();
    }

    public JudgedBucket bucket() {
        return bucket;
    }

    @Override
    public Deployment deployment() {
        return deployment;
    }
}
