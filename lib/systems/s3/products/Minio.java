package systems.s3.products;

import java.util.List;
import java.util.Map;

/** MinIO, whose project has ended; many still run it. */
public final class Minio implements S3Product {
    @Override
    public String remedy() {
        return "go install github.com/minio/minio@latest";
    }

    @Override
    public List<String> arguments(S3Place place) {
        return List.of(
                "server",
                "--quiet",
                "--address",
                place.address(),
                place.folder().resolve("data").toString());
    }

    @Override
    public Map<String, String> environment(S3Place place) {
        return Map.of(
                "MINIO_ROOT_USER",
                place.accessKeyId(),
                "MINIO_ROOT_PASSWORD",
                place.secretAccessKey(),
                "MINIO_DOMAIN",
                domain(),
                "MINIO_BROWSER",
                "off",
                "MINIO_UPDATE",
                "off");
    }
}
