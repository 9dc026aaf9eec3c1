package systems.quorum;

import cluster.Node;
import cluster.OlderRelease;
import java.time.Duration;
import kit.Options;

/** How the nodes of one product run, whatever they store. */
public interface Processes {
    /** The process of a node, prepared with its addresses, folder and command line; each start uses the same ones. */
    Node process(int id);

    /** The release before the one that is judged. @throws kit.Skipped where the command line names none */
    default OlderRelease older(Options options) {
        return OlderRelease.ofProgram(options);
    }

    /** How long a node may take to end in good order. @param usual what the contract allows */
    default Duration longestStop(Duration usual) {
        return usual;
    }

    /** What the node says that it runs, or the file of its program. */
    default String runs(int id) {
        return OlderRelease.programOf(process(id));
    }

    /** Called after the first start. Skips the case if the nodes listen where nobody reaches them. */
    default void requireReachable() {}

    /** Where a node serves clients, {@code host:port}. */
    default String address(int id) {
        return process(id).address();
    }
}
