package deploy;

import cluster.Port;
import driver.Certificate;
import driver.Order;
import driver.Place;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Skipped;
import kit.os.ClassPath;

/** How the nodes of a server start, and when they are ready. */
@FunctionalInterface
public interface ServerSpec {
    /** Writes the node's configuration and returns how it runs. Called once for each node that is to be started. */
    Launch launch(NodeContext node) throws Exception;

    /** Whether the node serves now; an exception means that it does not. */
    default boolean ready(NodeContext node) throws Exception {
        return Port.answers(node.address(), Duration.ofSeconds(1));
    }

    /** The names of its ports, that for clients first. Without any, a port is allocated for each name that is used. */
    default List<String> ports() {
        return List.of();
    }

    /** The names of the ports for {@link NodeContext#peer}, which have the same number for every peer. */
    default List<String> peerPorts() {
        return List.of();
    }

    /** The numbers of those ports that are the same on every node, by their names. Such nodes need a host each. */
    default Map<String, Integer> fixedPorts() {
        return Map.of();
    }

    /** The number of a port of one node, if it is fixed. */
    default Optional<Integer> fixedPort(int id, String port) {
        return Optional.ofNullable(fixedPorts().get(port));
    }

    /** The class path of {@link NodeContext#java}. */
    default String classPath() {
        return ClassPath.OWN;
    }

    /** The JVM options of {@link NodeContext#java} on this machine. */
    default List<String> jvmOptions() {
        return List.of();
    }

    /** The certificate of {@link NodeContext#certificate}. */
    default Certificate certificate(int id) {
        throw new Skipped("this server has no certificates");
    }

    /** The command that does this to a node of {@code --at}; empty if there is none. */
    default List<String> order(Order order, Place node) throws Exception {
        return List.of();
    }
}
