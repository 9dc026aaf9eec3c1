package systems.redis;

import fault.Injected;
import fault.ServerOutage;
import java.nio.file.Path;
import java.util.List;
import kit.Case;
import kit.Running;
import systems.service.Service;
import systems.service.ServiceCluster;
import systems.service.ServiceNode;

/** A Redis of one case. It can be stopped and started again on the same port, and keeps its keys meanwhile. */
public final class OwnRedis implements AutoCloseable, Running {
    private final Case c;
    private final ServiceCluster server;
    private final ServiceNode node;
    private final RedisStore store;
    private Injected outage;

    OwnRedis(Case c, Path binary) {
        this.c = c;
        server = Service.of(c, "redis").command(n -> EmbeddedRedis.line(binary, n.port(), n.folder(), true))
            .ready(n -> "PONG".equals(RedisStore.ping(url(n)))).helper().start();
        node = server.node(1);
        store = new RedisStore(url(), "of this case alone");
    }

    private static String url(ServiceNode node) { return "redis://" + node.address(); }

    public String url() { return url(node); }

    public RedisStore store() { return store; }

    /** Its process, which can also be paused or cut off. */
    public ServiceNode node() { return node; }

    /** Starts it again and waits until it answers PING. */
    public void start() { outage.undo(); }

    /** Kills it; connections to its port are refused until the next start. */
    public void stop() {
        outage = new ServerOutage(url(), node.process()::kill, node.process()::start, store::ping).in(c);
    }

    @Override public List<String> whereabouts() { return server.whereabouts(); }

    @Override public void close() { server.close(); }
}
