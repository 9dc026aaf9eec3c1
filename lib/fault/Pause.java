package fault;

import cluster.Node;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * SIGSTOP: the process keeps its port and its connections, and does nothing. Witnesses: the system calls it stopped;
 * afterwards it does not, and it answers.
 *
 * @param answers whether the node answers a request; asked after it went on
 */
public record Pause(Node node, BooleanSupplier answers) implements Fault {
    private static final BooleanSupplier NOT_ASKED = () -> true;

    /** A pause after which no answer is awaited, since other faults may leave the node without a quorum. */
    public static Pause besideOtherFaults(Node node) { return new Pause(node, NOT_ASKED); }

    @Override public String target() { return node.id(); }

    /** Looks at the end, since a case may time the start of a pause closely. */
    @Override public Impact watch() { return () -> ProcessState.outOfReach(node); }

    @Override public Witness inject() {
        long pid = node.pid();
        node.pause();
        return new Witness(ProcessState.stopped(node, pid), () -> {
            if (node.isAlive() && node.pid() == pid) node.resume();
            return ProcessState.resumed(node, pid, Optional.of(answers).filter(it -> it != NOT_ASKED));
        });
    }

    @Override public String toString() { return "pause of " + node.id(); }
}
