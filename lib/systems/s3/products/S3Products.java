package systems.s3.products;

import java.util.List;
import java.util.Optional;

/** All that {@code --target} knows. */
public final class S3Products {
    /** The first is judged unless another is named. */
    private static final List<S3Product> ALL = List.of(
            new S3Proxy(), new S3Mock(), new SeaweedFs(), new VersityGw(), new Moto(), new Rclone(), new Minio());

    private S3Products() {}

    public static S3Product usual() {
        return ALL.getFirst();
    }

    public static Optional<S3Product> named(String name) {
        return ALL.stream().filter(p -> p.name().equals(name)).findFirst();
    }

    public static List<String> names() {
        return ALL.stream().map(S3Product::name).toList();
    }
}
