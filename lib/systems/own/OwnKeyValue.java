package systems.own;

import deploy.Deployment;
import deploy.NodeGroup;
import deploy.remote.RemoteSite;
import driver.KeyValueServer;
import driver.KeyValueServer.Client;
import driver.KeyValueServer.Feature;
import driver.NotTaken;
import driver.Place;
import driver.Refused;
import driver.Told;
import hunt.keys.KeyAccess;
import hunt.keys.KeyOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kit.Case;
import kit.DriverCopy;
import kit.Skipped;
import kit.Together;
import kit.Unchecked;
import links.Link;
import systems.kv.Answer;
import systems.kv.Api;
import systems.kv.Capability;
import systems.kv.Driver;
import systems.kv.KvConfig;
import systems.kv.Reconfiguration;
import systems.kv.Recordings;
import systems.kv.Request;
import systems.kv.Status;
import tls.ClientTls;
import tls.Handshake;
import workload.Connector;

/** A {@link KeyValueServer} in the cases of key-value stores: what the collection does for every server, so that nobody has to write it again. */
public final class OwnKeyValue extends OwnNodes implements Driver {
    private static final Map<Feature, Capability> CAPABILITIES = Map.of(
            Feature.BATCHES,
            Capability.BATCH,
            Feature.LOCAL_READS,
            Capability.PER_NODE_READ,
            Feature.DELETES_TELL,
            Capability.EXISTED_FLAG,
            Feature.BACKUPS,
            Capability.BACKUP);
    private final KeyValueServer server;
    private final Map<Integer, Clients<Client>> clients = new TreeMap<>();
    private final KvConfig config;
    private final Keys keys;
    private final boolean cuttable;
    private final boolean changesMembers;
    private final VoterLists voterLists;

    /** By the file of {@code --driver}, once it has been checked. @param wanted how many nodes the case counts on */
    public static OwnKeyValue of(Case c, Deployment deployment, KvConfig config, int wanted) {
        OwnServer<KeyValueServer> own = OwnServer.of(c, c.options().driver().orElseThrow(), KeyValueServer.class);
        DriverCheck.Trials trials = (on, ids, links) -> KeyValueTrial.of(c, on, own, ids, links);
        // certificates are made for loopback
        boolean cuttable = (!config.tls().on() && takesOwnHosts(c, deployment, own, trials))
                || chooseNetwork(c, deployment, own, config.links(), trials);
        return new OwnKeyValue(c, deployment, config, own, cuttable, wanted);
    }

    public static boolean supportsTls(Case c, Path driver) {
        return OwnServer.of(c, driver, KeyValueServer.class).server().supportsTls();
    }

    /** By a driver that needs no check. */
    public static OwnKeyValue of(Case c, Deployment deployment, KvConfig config, DriverCopy shelf, int wanted) {
        return new OwnKeyValue(
                c,
                deployment,
                config,
                OwnServer.of(c, shelf.write(c.repository()), KeyValueServer.class),
                true,
                wanted);
    }

    /** Prepares addresses, folders and command lines of all nodes; nothing is started. */
    OwnKeyValue(
            Case c,
            Deployment deployment,
            KvConfig config,
            OwnServer<KeyValueServer> own,
            boolean cuttable,
            int wanted) {
        String lacks = own.name() + ": the driver has no ";
        if (config.tls().on() && !own.server().supportsTls())
            throw new Skipped(lacks + "certificates: see supportsTls()");
        boolean local = deployment.site().isLocal();
        if (config.tls().on() && (!local || deployment.isOnPrivateNetwork()))
            throw new Skipped("its certificates are for nodes on loopback");
        if (config.recorded()) throw new Skipped(lacks + "recorder of traffic between nodes");
        if (!config.later().isEmpty() && !(local && own.overrides("addMember")))
            throw new Skipped(lacks + "support for adding members: see addMember()");
        super(
                c,
                deployment.withLinks(config.links() && cuttable),
                NodeGroup.numbered(config.name(), config.all()).expecting(wanted),
                own,
                List.copyOf(config.founders()),
                place -> c.closeAtEnd(
                        new KeyValuePlace(place, own.server().ports().getFirst(), config, config.client())));
        this.config = config;
        this.cuttable = cuttable;
        server = own.server();
        changesMembers = own.overrides("addMember");
        voterLists = new VoterLists(
                id -> look(() -> server.members(place(id))),
                id -> super.status(id).view(),
                c::note);
        for (int id : config.all())
            clients.put(id, c.closeAtEnd(new Clients<>(c.trail(), () -> server.connect(place(id)), process(id))));
        keys = c.closeAtEnd(
                Keys.of(c, RemoteSite.of(c).filter(RemoteSite::isJoined).isEmpty() ? List.of() : clients.values()));
    }

    @Override
    public Answer ask(int id, Api api, Request request, Duration limit) {
        try {
            return send(id, request, limit);
        } catch (NotTaken | IOException e) {
            return failed(e);
        }
    }

    private static Answer failed(Exception e) {
        return e instanceof NotTaken ? Answer.notSent(e.getMessage()) : Answer.unknown(e.getMessage());
    }

    /** A handshake comes first, since client libraries hide the reason of a refusal, and retry. */
    @Override
    public Answer askAs(ClientTls stranger, int id, Api api, Request request, Duration limit) {
        String handshake =
                stranger.on() ? Handshake.with(address(id), stranger, limit).outcome() : Handshake.DONE;
        if (!handshake.equals(Handshake.DONE)) return Answer.notSent(handshake);
        try (var place = new KeyValuePlace(deployment.context(id), clientPort(), config, stranger);
                var connection = new Clients<>(c.trail(), () -> server.connect(place), process(id))) {
            return send(connection, place, request, limit.dividedBy(2));
        } catch (NoConnection | IOException e) {
            return failed(e);
        } catch (NotTaken e) {
            return stranger.equals(config.client()) ? Answer.rejected("forward it to the leader") : failed(e);
        }
    }

    @Override
    public long lastLogAs(ClientTls stranger, int id) {
        if (!tellsApplied()) throw no("applied() in tell()");
        return status(id).applied().orElse(-1);
    }

    /** The founders are the voters, unless the case brings in others. */
    @Override
    public Status status(int id) {
        Status told = super.status(id);
        if (config.later().isEmpty() || !told.view().answered()) return told;
        Set<Integer> voters = voterLists.of(told.view());
        return new Status(
                told.view(), told.state(), voters, Set.of(), false, told.lastLog(), told.applied(), told.snapshot());
    }

    /** Leaves out the request for the members. */
    @Override
    public Told glance(int id) {
        Status status = super.status(id);
        return new Told(status.view().currentLeader(), status.view().term(), status.applied());
    }

    @Override
    public Answer announce(int id, int via) {
        Unchecked.run(() -> reconfiguration().orElseThrow().add(via, id));
        return Answer.ok();
    }

    private void changeVoters(Place via, Set<Integer> wanted) throws Exception {
        Set<Integer> voters = server.members(via);
        for (int id : wanted) if (!voters.contains(id)) server.addMember(via, place(id));
        for (int id : voters) if (!wanted.contains(id)) server.removeMember(via, place(id));
    }

    Answer send(int id, Request request, Duration limit) throws NotTaken, IOException {
        return send(clients.get(id), place(id), request, limit);
    }

    private Answer send(Clients<Client> connections, Place node, Request request, Duration limit)
            throws NotTaken, IOException {
        return connections.ask(
                "" + request,
                client -> {
                    try {
                        return answer(client, node, request);
                    } catch (Refused e) {
                        return Answer.rejected(e.getMessage());
                    }
                },
                limit);
    }

    @Override
    public KeyAccess keyAccess() {
        c.closeAtEnd(() -> Together.each(clients.values(), Clients::close)); // quicker while the nodes still run
        KeyAccess usual = Driver.super.keyAccess();
        return new KeyAccess() {
            @Override
            public <A> A ask(int node, KeyAccess.Request<A> request) throws Exception {
                return clients.get(node).ask(request::send, c.options().requestTimeout(TIMEOUT));
            }

            @Override
            public Connector<Client> connector() {
                return new PooledConnector<>(clients);
            }

            @Override
            public boolean mayOffer(KeyOperation operation) {
                return operation != KeyOperation.BATCH || usual.mayOffer(operation);
            }

            @Override
            public OptionalLong applied(int node) {
                return usual.applied(node);
            }
        };
    }

    @Override
    public Optional<Reconfiguration> reconfiguration() {
        if (!changesMembers) return Optional.empty();
        return Optional.of(new Reconfiguration() {
            @Override
            public Set<String> voters(int via) throws Exception {
                return request(() -> server.members(place(via))).stream()
                        .map(String::valueOf)
                        .collect(Collectors.toSet());
            }

            @Override
            public void remove(int via, int node) throws Exception {
                call(() -> server.removeMember(place(via), place(node)));
            }

            @Override
            public boolean addsRunningMembers() {
                return server.addsRunningMembers();
            }

            @Override
            public void add(int via, int node) throws Exception {
                call(() -> server.addMember(place(via), place(node)));
            }
        });
    }

    private Answer answer(Client client, Place node, Request request) throws Exception {
        switch (request) {
            case Request.Put put -> client.set(keys.written(put.key()), put.value());
            case Request.Get get -> {
                return Answer.read(client.get(keys.of(get.key())));
            }
            case Request.LocalGet get -> {
                return Answer.read(client.getLocally(keys.of(get.key())));
            }
            case Request.Exists exists -> {
                return Answer.exists(client.get(keys.of(exists.key())).isPresent());
            }
            case Request.Delete delete -> {
                boolean existed = client.delete(keys.of(delete.key()));
                return Answer.deleted(
                        server.features().contains(Feature.DELETES_TELL) ? Optional.of(existed) : Optional.empty());
            }
            case Request.ChangeMembership change -> changeVoters(node, change.voters());
            case Request.Initialize again -> {
                return Answer.rejected("its nodes form a cluster by themselves");
            }
            case Request.Batch batch -> {
                Map<String, String> pairs = new LinkedHashMap<>();
                batch.pairs().forEach(pair -> pairs.put(keys.written(pair.key()), pair.value()));
                client.setAll(pairs);
                return Answer.batch(batch.pairs().size());
            }
            default -> throw no("word for " + request);
        }
        return Answer.ok();
    }

    @Override
    public Told tell(int id) throws Exception {
        Told told = super.tell(id);
        return new Told(orOnlyNode(told.leader()), told.term(), told.applied());
    }

    @Override
    public Set<Capability> capabilities() {
        Set<Capability> all = EnumSet.noneOf(Capability.class);
        server.features().forEach(feature -> all.add(CAPABILITIES.get(feature)));
        if (changesMembers) all.add(Capability.SNAPSHOT_SOON); // a driver is asked for small thresholds then
        if (server.supportsTls()) all.add(Capability.PEER_TLS);
        if (cuttable) all.add(Capability.LINK_FAULTS);
        if (RemoteSite.of(c).isPresent()) all.remove(Capability.BACKUP); // the folders of its nodes are elsewhere
        return all;
    }

    @Override
    public void backup(int id, Path file) throws Exception {
        server.backup(place(id), file);
    }

    @Override
    public void restore(int id, Path file) throws Exception {
        server.restore(place(id), file);
    }

    @Override
    public boolean hasSingleLeader() {
        return server.hasSingleLeader() || isOneNode();
    }

    @Override
    public boolean serves(int id) {
        return view(id).answered();
    }

    @Override
    public Map<String, OptionalInt> leaderByEachWay(int id) {
        return Map.of("tell", view(id).currentLeader());
    }

    @Override
    public Link feed(int leader, int follower) {
        return busiest(leader, follower);
    }

    @Override
    public Recordings recordings() {
        return new Recordings();
    }
}
