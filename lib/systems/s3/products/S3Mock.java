package systems.s3.products;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Adobe's S3Mock from Maven Central. It asks nobody for a signature. */
public final class S3Mock implements S3Product {
    @Override
    public String program() {
        return "servers/s3mock.java";
    }

    @Override
    public int ports() {
        return 2;
    }

    /** The first port of its own is for TLS. */
    @Override
    public List<String> arguments(S3Place place) throws IOException {
        return List.of(
                "--server.address=127.0.0.1",
                "--server.port=" + place.port(1),
                "--com.adobe.testing.s3mock.http-port=" + place.port(0),
                "--com.adobe.testing.s3mock.store.root="
                        + Files.createDirectories(place.folder().resolve("buckets")));
    }
}
