package systems.s3.products;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

/** Versity's gateway on a folder, whose attributes hold what a file system has no place for. */
public final class VersityGw implements S3Product {
    @Override
    public String remedy() {
        return "go install github.com/versity/versitygw/cmd/versitygw@v1.8.0";
    }

    @Override
    public List<String> arguments(S3Place place) throws IOException {
        return List.of(
                "--port",
                place.address(),
                "--virtual-domain",
                domain(),
                "posix",
                "--versioning-dir",
                Files.createDirectories(place.folder().resolve("versions")).toString(),
                Files.createDirectories(place.folder().resolve("buckets")).toString());
    }

    @Override
    public Map<String, String> environment(S3Place place) {
        return Map.of("ROOT_ACCESS_KEY", place.accessKeyId(), "ROOT_SECRET_KEY", place.secretAccessKey());
    }
}
