package systems.s3.products;

import cluster.Port;
import java.nio.file.Path;
import java.util.List;

/**
 * Where a server is to run, and who may ask it.
 *
 * @param ports as many as the product asks for; S3 is served at the first
 * @param copies whether other nodes will come, and two of them keep each object
 * @param changed whether somebody in between changes requests, so that their signatures hold no more
 */
public record S3Place(
        Path folder, List<Port> ports, String accessKeyId, String secretAccessKey, boolean copies, boolean changed) {
    /** The number of a port, as a word of a command line. */
    String port(int i) {
        return String.valueOf(ports.get(i).number());
    }

    /** The address at which it listens. */
    String host() {
        return address().substring(0, address().lastIndexOf(':'));
    }

    /** {@code host:port} at which S3 is served. */
    String address() {
        return ports.getFirst().address();
    }
}
