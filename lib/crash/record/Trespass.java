package crash.record;

/** A program was stopped, because it tried something that its {@link Confinement} forbids. */
public final class Trespass extends RuntimeException {
    public enum Kind {
        /** The target is the path that it tried to change. */
        FILE,
        /** The target is a port, the path of a socket or FIFO, or {@code pid:N}. */
        DAEMON
    }

    public final Kind kind;
    public final String target;

    Trespass(Kind kind, String target) {
        super(kind + " " + target);
        this.kind = kind;
        this.target = target;
    }
}
