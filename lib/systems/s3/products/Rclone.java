package systems.s3.products;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

/** {@code rclone serve s3} on a folder. */
public final class Rclone implements S3Product {
    @Override
    public String remedy() {
        return "brew install rclone, conda install -c conda-forge rclone, or the package of"
                + " https://rclone.org/downloads";
    }

    @Override
    public List<String> arguments(S3Place place) throws IOException {
        return List.of(
                "serve",
                "s3",
                "--addr",
                place.address(),
                "--config",
                place.folder().resolve("rclone.conf").toString(),
                Files.createDirectories(place.folder().resolve("buckets")).toString());
    }

    @Override
    public Map<String, String> environment(S3Place place) {
        return Map.of("RCLONE_AUTH_KEY", "\"" + place.accessKeyId() + "," + place.secretAccessKey() + "\"");
    }
}
