package systems.own;

import deploy.Deployment;
import deploy.NodeGroup;
import deploy.remote.RemoteSite;
import driver.KeyValueServer;
import driver.KeyValueServer.Client;
import driver.KeyValueServer.Feature;
import driver.NotTaken;
import driver.Refused;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import kit.Case;
import kit.Skipped;
import links.Link;
import systems.kv.Answer;
import systems.kv.Api;
import systems.kv.Capability;
import systems.kv.Driver;
import systems.kv.KvConfig;
import systems.kv.Recordings;
import systems.kv.Request;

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
    private final Keys keys;
    private final boolean cuttable;

    /** By the file of {@code --driver}, once it has been checked. @param wanted how many nodes the case counts on */
    public static OwnKeyValue of(Case c, Deployment deployment, KvConfig config, int wanted) {
        OwnServer<KeyValueServer> own =
                OwnServer.of(c.options().driver().orElseThrow(), KeyValueServer.class, c.repository());
        var cuttable =
                chooseNetwork(c, deployment, own, config.links(), (ids, links) -> KeyValueTrial.of(c, own, ids, links));
        return new OwnKeyValue(c, deployment, config, own, cuttable, wanted);
    }

    /** The size of the clusters of {@code --driver}, if its store has no single leader. */
    public static OptionalInt sizeWithoutLeader(Case c) {
        return c
                .options()
                .driver()
                .map(file ->
                        OwnServer.of(file, KeyValueServer.class, c.repository()).server())
                .filter(server -> !server.hasSingleLeader())
                .stream()
                .mapToInt(server -> c.options().nodesOr(server.clusterSize()))
                .findFirst();
    }

    /** By a driver that needs no check. */
    public static OwnKeyValue of(Case c, Deployment deployment, KvConfig config, BundledDriver shelf, int wanted) {
        return new OwnKeyValue(
                c, deployment, config, OwnServer.of(shelf.file(c), KeyValueServer.class, c.repository()), true, wanted);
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
        if (config.tls().on()) throw new Skipped(lacks + "certificates");
        if (config.recorded()) throw new Skipped(lacks + "recorder of what nodes say to each other");
        if (!config.later().isEmpty()) throw new Skipped(lacks + "members that come later");
        super(
                c,
                deployment.withLinks(config.links() && cuttable),
                NodeGroup.numbered(config.name(), config.all()).expecting(wanted),
                own);
        this.cuttable = cuttable;
        server = own.server();
        for (int id : config.all())
            clients.put(id, c.closeAtEnd(new Clients<>(c.trail(), () -> server.connect(place(id)), process(id))));
        keys = c.closeAtEnd(
                Keys.of(c, RemoteSite.of(c).filter(RemoteSite::isJoined).isEmpty() ? List.of() : clients.values()));
    }

    @Override
    public Answer ask(int id, Api api, Request request, Duration limit) {
        try {
            return clients.get(id)
                    .ask(
                            "" + request,
                            client -> {
                                try {
                                    return answer(client, request);
                                } catch (Refused e) {
                                    return Answer.rejected(e.getMessage());
                                }
                            },
                            limit);
        } catch (NotTaken e) {
            return Answer.notSent(e.getMessage());
        } catch (IOException e) {
            return Answer.unknown(e.getMessage());
        }
    }

    private Answer answer(Client client, Request request) throws Exception {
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
    public Set<Capability> capabilities() {
        Set<Capability> all = EnumSet.noneOf(Capability.class);
        server.features().forEach(feature -> all.add(CAPABILITIES.get(feature)));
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
        return server.hasSingleLeader();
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
