package fault.kinds;

import java.util.function.Predicate;

/** A property of some kinds of fault. */
public enum Trait implements Predicate<FaultKind> {
    /** A nemesis draws it only if asked to. */
    ON_REQUEST,
    /** It acts on links. Such faults add up, whereas a node has one fault at a time. */
    ON_NETWORK,
    /** It goes with any other fault on its nodes, and the step {@code recover} does not end it. */
    IN_BACKGROUND,
    /** It delays threads. */
    ON_THREADS,
    /** Some links carry nothing. */
    PARTITIONS,
    NEEDS_LOSSY_DISK,
    /** It strikes at a function. */
    NEEDS_PROBE,
    /** Only a hunt in a simulation can apply it. */
    NEEDS_SIMULATOR,
    /** It is over when its step ends. */
    MOMENTARY,
    /** Its effect stays with the cluster, beyond the heal and the round. It also applies to a node that is down. */
    LASTS,
    /** It strikes some time after its step. */
    STRIKES_LATER,
    /** Its step takes {@code any} for the least tried function or crash point. */
    CHOOSES_POINT,
    /** It takes the node out of the cluster. After other faults a leader may go on leading. */
    DISABLES_NODE,
    /** The other nodes are certain to hear nothing from its nodes, so that a leader among them is replaced. */
    SILENCES_NODE,
    /** The node's process is gone once the fault is injected. */
    ENDS_PROCESS_AT_ONCE,
    /** It is undone by the step {@code restart}. */
    RESTARTS,
    LOSES_POWER,
    /** Its node can crash or be paused while it lasts. */
    SHARES_NODE,
    /** A server may answer it by a crash. */
    EXCUSES_CRASH,
    /** The node may refuse to start afterwards. Only a hunt applies such a fault, and only to a minority. */
    DAMAGES_NODE;

    @Override
    public boolean test(FaultKind kind) {
        return kind.has(this);
    }
}
