package deploy;

import driver.Place;
import java.nio.file.Path;

/** The addresses and files that a {@link Site} gives one node. */
public interface NodeContext extends Place {
    /** The first port of a server that declares none. */
    String CLIENT_PORT = "client";

    /** As logs and reports call it. */
    String name();

    /** {@code host:port} where it serves clients. */
    String address();

    /** {@code host:port} where this node reaches any port of another one, so that network faults act in between. */
    String reach(int id, String port);

    /** The path by which the node finds a local file or folder, which is copied to its host if necessary. */
    String shipped(Path file);
}
