package systems.kv;

import deploy.Addresses;
import deploy.Deployment;
import deploy.NodeGroup;
import http.ConnectionReuse;
import http.Http;
import http.Listener;
import http.NoAnswer;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import kit.Case;
import links.ByteRecorder;
import systems.quorum.DeployedDriver;
import tls.ClientTls;

/** The clients of a product whose nodes are asked by HTTP: the cluster's own, the kit's, and those of strangers. */
public abstract class HttpDriver extends DeployedDriver implements Driver {
    protected static final Duration LOOK_LIMIT = Duration.ofMillis(1500);
    protected final KvConfig config;
    protected final Addresses addresses;
    private final Recordings recordings = new Recordings();
    private final Map<Integer, Http> clients = new HashMap<>();
    private final Map<Integer, Http> looks = new HashMap<>();

    /** @param linked whether links or recorders stand between the nodes */
    protected HttpDriver(Case c, Deployment deployment, KvConfig config, boolean linked) {
        super(c, deployment);
        addresses = deployment.addresses(NodeGroup.numbered(config.name(), config.all()), linked);
        this.config = config;
    }

    /** One attempt by this client. */
    protected abstract Answer ask(Http http, int id, Request request);

    /** Tells a request that was never sent from one that was never answered. */
    public static Answer attempt(Supplier<Answer> request) {
        try {
            return request.get();
        } catch (NoAnswer e) {
            String why = e.getMessage();
            return e.getCause() instanceof ConnectException ? Answer.notSent(why) : Answer.unknown(why);
        }
    }

    /** The index of the last entry in the log of this client's node; empty without an answer. */
    protected abstract Optional<Long> lastLog(Http http);

    /** Makes the clients of a node, once it has an address. */
    protected final void connect(int id) {
        String address = reached(id, Api.HTTP);
        clients.put(id, c.closeAtEnd(http(id, address, config.client(), c.trail())));
        looks.put(
                id,
                c.closeAtEnd(http(id, address, config.client(), Listener.NONE)).within(LOOK_LIMIT));
    }

    /** The address at which the cluster's own clients find a node: that of a new recorder, if there is to be one. */
    protected final String reached(int id, Api api) {
        if (!config.recorded()) return address(id, api);
        var recorder = c.closeAtEnd(new ByteRecorder(config.nodeName(id) + "-" + api, "127.0.0.1:0", address(id, api)));
        recordings.ofClients().add(recorder);
        return recorder.address();
    }

    private Http http(int id, String address, ClientTls tls, Listener listener) {
        return new Http(config.nodeName(id), tls.scheme() + "://" + address, tls, KvClient.ATTEMPT, listener)
                .reusing(ConnectionReuse.ALWAYS);
    }

    /** A client whose answers no case tampers with. */
    protected final Http look(int id) {
        return looks.get(id);
    }

    @Override
    public Http raw(int id) {
        return clients.get(id);
    }

    @Override
    public Answer ask(int id, Api api, Request request, Duration limit) {
        return attempt(() -> ask(raw(id).within(limit), id, request));
    }

    @Override
    public Answer askAs(ClientTls stranger, int id, Api api, Request request, Duration limit) {
        try (Http http = http(id, address(id, api), stranger, c.trail())) {
            return attempt(() -> ask(http.within(limit), id, request));
        }
    }

    @Override
    public long lastLogAs(ClientTls stranger, int id) {
        try (Http http = http(id, address(id, Api.HTTP), stranger, Listener.NONE)) {
            return lastLog(http.within(LOOK_LIMIT)).orElse(-1L);
        }
    }

    @Override
    public Recordings recordings() {
        return recordings;
    }
}
