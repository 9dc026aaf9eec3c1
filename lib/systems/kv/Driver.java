package systems.kv;

import cluster.Program;
import driver.Told;
import http.Http;
import hunt.AdminAction;
import hunt.keys.KeyAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kit.Case;
import kit.SetupError;
import kit.Skipped;
import kit.program.PinnedBuilds;
import links.Link;
import links.Links;
import systems.quorum.NodeView;
import systems.quorum.Processes;
import tls.ClientTls;

/** One kind of key-value server: how its nodes are prepared, started and asked (docs/contracts/key-value.md). */
public interface Driver extends Processes {
    /** The program of a target. Without one the case is skipped, or under {@code --require-target} an error. */
    static Path program(Case c, Optional<Path> file, String remedy) {
        if (file.filter(Files::isExecutable).isPresent())
            return Program.executable("the program", PinnedBuilds.program(file.get(), c.options()));
        String why = file.map(Program::whyNoProgram).orElse(remedy);
        throw c.options().kv().requireTarget() ? new SetupError(why) : new Skipped(why);
    }

    /** Such as "etcd 3.4.23". */
    String target();

    Set<Capability> capabilities();

    /** For a case that needs more than the target can do. */
    default Skipped no(String what) { return new Skipped(target() + ": the driver has no " + what); }

    /** Whether the node says that it serves, by {@code /health} or what the target has for it. */
    boolean serves(int id);

    /** Whom the node itself names as leader; one that does not answer gives a view without. No case tampers with it. */
    NodeView view(int id);

    /** As {@link #view}, with all that the node tells of itself. */
    Status status(int id);

    /** False for a sharded or leaderless store. */
    default boolean hasSingleLeader() { return true; }

    /** Whether nodes tell the terms in which their leaders lead. */
    default boolean tellsTerms() { return true; }

    /** Whether nodes tell how much they have applied. */
    default boolean tellsApplied() { return true; }

    /** The leader that the node names, by each way in which it tells one, such as {@code /leader}. */
    Map<String, OptionalInt> leaderByEachWay(int id);

    /** One attempt at one node: nothing is followed or repeated. It ends within the limit. */
    Answer ask(int id, Api api, Request request, Duration limit);

    /** How the clients of a hunt ask. By default they have only the requests of {@link #ask}. */
    default KeyAccess keyAccess() { return new RequestStore(this); }

    /** What a hunt may do as an operator, by name. */
    default Map<String, AdminAction> actions() { return Map.of(); }

    /** How members are added and removed, if they can be. */
    default Optional<Reconfiguration> reconfiguration() { return Optional.empty(); }

    /** The leader, term and progress of a node, as cheaply as possible. They need not be of one moment. */
    default Told glance(int id) {
        Status status = status(id);
        return new Told(status.view().currentLeader(), status.view().term(), status.applied());
    }

    /** The key is gone once the time is over. */
    default void setFor(int id, String key, String value, Duration time) {
        throw new UnsupportedOperationException(Capability.EXPIRY.otherwise());
    }

    /** Writes a backup of the cluster to a new file, by way of this node. */
    default void backup(int id, Path file) throws Exception { throw no("backup"); }

    /** Whether it has backups, and this machine has the tools to restore one. */
    default boolean canRestore() { return capabilities().contains(Capability.BACKUP); }

    /** Gives a node that was never started the data of a backup. */
    default void restore(int id, Path file) throws Exception { throw no("backup"); }

    /** As {@link #ask}, on a connection of its own by somebody who talks otherwise than the cluster's clients do. */
    default Answer askAs(ClientTls stranger, int id, Api api, Request request, Duration limit) { throw no("way to ask as a stranger"); }

    /** Index of the last entry of the node's log, told to somebody who talks otherwise than the cluster's clients do; -1 when it does not tell. */
    default long lastLogAs(ClientTls stranger, int id) { throw no("way to ask as a stranger"); }

    /** The node to which a hint leads, by its address in that interface; empty for an address that no node has. */
    default OptionalInt nodeAt(Hint hint, Api api) { return OptionalInt.empty(); }

    /** Whether nodes form a cluster by themselves when they start, so that nobody initializes it. */
    default boolean foundsItself() { return true; }

    /** Makes a later node known, by way of a member, as far as that must come before its first start. */
    default Answer announce(int id, int via) { throw no("members that come later"); }

    /** Where clients find the node, {@code host:port}. */
    default String address(int id, Api api) { return address(id); }

    /** Further words of a node's command line by which it would listen at this address in place of its own, by the name of each of its ports. */
    default Map<String, List<String>> listeningAt(String address) { throw no("word by which a node listens elsewhere"); }

    /** Further words of a node's command line by which it would keep its data where this node does. */
    default List<String> storingLike(int id) { throw no("word by which a node stores elsewhere"); }

    /** For requests that no client would send. */
    default Http raw(int id) { throw no("raw requests"); }

    /** How a write looks on the wire. */
    default RawWrite rawWrite() { throw no("raw requests"); }

    /** The links between nodes. @throws kit.NoWitness when the cluster was not asked for with links */
    Links links();

    /** What was said between clients and nodes, and between nodes. @throws kit.NoWitness when the cluster was not asked to keep it */
    Recordings recordings();

    /** Over which a leader's entries come to a follower. */
    Link feed(int leader, int follower);
}
