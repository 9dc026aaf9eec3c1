package ferrium;

import common.raft.Member;
import common.raft.Raft;
import common.raft.Settings;
import common.raft.Status;
import common.raft.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** This node's part in the consensus: a member of a {@link Raft} cluster, with its port, files and state machine. */
final class RaftNode {
    private static final String PORT_FILE = "raft_addr";
    private static final String FOLDER = "raft";
    /** For a defect: the factor by which election timeouts are too long. */
    private static final int NEVER = 1000;

    private final Config config;
    private final Defects defects;
    private final RaftPort port;
    private final RaftClient client;
    private final Address address;
    /** For a defect: the term that this process found on disk. */
    private final long termAtStart;

    private volatile Raft<Boolean> raft;
    private volatile KvMachine machine;
    /** For a defect. */
    private volatile boolean stuck;

    /** Binds the Raft port and loads what is on disk. @param tls null for plain text between nodes */
    RaftNode(Config config, Tls tls, Defects defects) throws IOException {
        this.config = config;
        this.defects = defects;
        Address wanted = wantedAddress();
        port = new RaftPort(wanted, id(), tls);
        address = new Address(wanted.host(), port.number());
        if (config.raftAddr() == null && wanted.port() == 0) Files.writeString(portFile(), address.toString());
        client = new RaftClient(tls, 2 * config.raft().electionMaxMs());
        open();
        termAtStart = raft.status().term();
        port.serve(request -> raft.handle(request));
    }

    private Path portFile() {
        return config.dataDir().resolve(PORT_FILE);
    }

    private Address wantedAddress() throws IOException {
        if (config.raftAddr() != null) return config.raftAddr();
        if (!Files.exists(portFile())) return new Address(config.http().host(), 0);
        return Address.named(Files.readString(portFile()).strip());
    }

    private void open() throws IOException {
        var slips = new Slips(defects, () -> raft.role());
        machine = new KvMachine(defects, slips);
        raft = new Raft<>(settings(), machine, client);
        if (raft.status().lastIndex() > 0) slips.restarted();
        raft.start();
    }

    private Settings settings() {
        var given = config.raft();
        int factor = defects.on(Defect.LEADER_LOSS_NOT_NOTICED) ? NEVER : 1;
        int heartbeatMs = Math.max(1, Math.min(given.heartbeatMs(), given.electionMinMs() / 2));
        return new Settings(
                id(),
                config.dataDir().resolve(FOLDER),
                new Timing(factor * given.electionMinMs(), factor * given.electionMaxMs(), heartbeatMs),
                Math.max(1, given.snapshotEntries()),
                !defects.on(Defect.SNAPSHOT_NOT_SYNCED),
                failure -> {
                    Log.warn("the consensus has failed, and the node ends: " + failure);
                    Runtime.getRuntime().halt(1);
                });
    }

    /** For a defect: begins again without any data. */
    void forgetAll() {
        try {
            raft.close();
            DataDir.empty(config.dataDir().resolve(FOLDER));
            open();
        } catch (IOException e) {
            throw new StoreFailure(e.getMessage());
        }
    }

    static Member member(long id, String raftAddr, String rpcAddr, String apiAddr) {
        return new Member(Long.toString(id), raftAddr, List.of(rpcAddr, apiAddr));
    }

    static long id(Member member) {
        return Long.parseLong(member.id());
    }

    private String id() {
        return Long.toString(config.id());
    }

    static String rpcAddr(Member member) {
        return member.clientAddresses().getFirst();
    }

    static String apiAddr(Member member) {
        return member.clientAddresses().getLast();
    }

    Member self() {
        return member(config.id(), address.toString(), url(), url());
    }

    Config config() {
        return config;
    }

    Defects defects() {
        return defects;
    }

    Raft<Boolean> raft() {
        return raft;
    }

    KvMachine machine() {
        return machine;
    }

    Address address() {
        return address;
    }

    /** Where clients and other nodes find this node. */
    String url() {
        return config.security().scheme() + "://" + config.http();
    }

    Duration requestLimit() {
        return Duration.ofMillis(config.network().requestTimeoutMs());
    }

    /** Whether this node belongs to a cluster, or once did. */
    boolean belongs() {
        return raft.status().lastIndex() > 0;
    }

    boolean leads() {
        return raft.role() == Status.Role.LEADER;
    }

    long termAtStart() {
        return termAtStart;
    }

    /** For a defect: from now on, no read and no write. */
    void stick() {
        stuck = true;
    }

    boolean stuck() {
        return stuck;
    }

    void stop() throws IOException {
        port.close();
        raft.close();
    }
}
