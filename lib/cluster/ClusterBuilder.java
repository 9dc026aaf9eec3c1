package cluster;

/** The means for faults that a case can ask of a cluster before its start. {@code B} is the subclass itself. */
public abstract class ClusterBuilder<B extends ClusterBuilder<B>> {
    protected boolean links;
    protected boolean upgradable;
    protected boolean lossyDisks;

    /** With links between the nodes that can be broken. */
    public B links() {
        links = true;
        return self();
    }

    /**
     * All nodes begin as the release before the one that is judged ({@code --old-binary},
     * {@code --target NAME@OLD,NEW}); {@code node(1).upgrade()} changes one.
     */
    public B upgradable() {
        upgradable = true;
        return self();
    }

    /**
     * Each node has a disk of its own that can lose power, run full and be slow. The case is skipped where the machine
     * has neither FUSE nor ptrace.
     */
    public B onLossyDisks() {
        lossyDisks = true;
        return self();
    }

    @SuppressWarnings("unchecked")
    private B self() {
        return (B) this;
    }
}
