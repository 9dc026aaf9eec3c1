package driver;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Where one node is. */
public interface Place {
    /** 1, 2, 3 and so on. */
    int id();

    /** The place of another node that the case starts. No link leads to its ports, so no fault cuts them. */
    default Place member(int id) {
        throw new UnsupportedOperationException("member() of a node that runs already");
    }

    /** Empty at first, and the node's alone; it is there as long as the cluster is. */
    Path folder();

    /**
     * The program of {@code --binary}, else this word, which is looked for on the PATH. A bundled driver may name
     * {@code drivers/NAME/go.mod}, and gets the build of that module.
     */
    String program(String usual);

    /** The path of a program that the node needs. If a local node lacks it, the case is skipped and names the command. */
    default String installed(String program, String installCommand) {
        return program;
    }

    /** The beginning of a command line for a server on a JVM: this JVM's {@code java} and a class path with the driver's classes and {@code //DEPS}. */
    List<String> java();

    /** {@code host:port} at which this node listens, for a name in {@code ports()} or {@code peerPorts()}. */
    String at(String port);

    /**
     * {@code host:port} where this node finds a peer by one of the peer ports; its own is where it listens. Any program can dial it. A fault on the
     * links between nodes acts here, so that nodes must use these addresses and tell each other no others.
     */
    String peer(int id, String port);

    /** A file for {@code -Djdk.net.hosts.file} of a server on a JVM: names {@code n1}, {@code n2} … for the hosts of {@link #peer}, which are the same for all nodes where their addresses are not. */
    Path hosts();

    /** A certificate for the node, by an authority that the cluster's nodes share; of a server that runs already, none. */
    Certificate certificate();

    /** What this variable of the environment holds, such as a password. No log or report shows it. */
    String secret(String variable);

    /** The address on which the node has to listen at this port: loopback, unless it has a host of its own. */
    default String hostOf(String port) {
        return at(port).substring(0, at(port).lastIndexOf(':'));
    }

    /** A name by which the other nodes and the clients reach this node. */
    default String hostName() {
        return "localhost";
    }

    /**
     * Declares a setting that hunts draw anew for each cluster; all its nodes get the same value. Other cases get the first
     * value, and {@code --choose NAME=VALUE} fixes one.
     */
    default String choose(String name, String... values) {
        return values[0];
    }

    /** As above, for numbers. */
    default int choose(String name, int... values) {
        return Integer.parseInt(
                choose(name, IntStream.of(values).mapToObj(String::valueOf).toArray(String[]::new)));
    }

    /** Whether a hunt runs the node. It then does well to have short time-outs. */
    default boolean isHunted() {
        return false;
    }

    /** Present if the node, or this client of it, has to use TLS: see {@link KeyValueServer#supportsTls}. */
    default Optional<Tls> tls() {
        return Optional.empty();
    }

    /** Whether the case may add or remove members, for a server that must be told beforehand. It should then take snapshots often, too. */
    default boolean changesMembers() {
        return isHunted();
    }

    default int portOf(String port) {
        return number(at(port));
    }

    default int peerPortOf(int id, String port) {
        return number(peer(id, port));
    }

    private static int number(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
