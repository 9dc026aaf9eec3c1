package systems.s3;

import cluster.Node;
import cluster.Program;
import http.Http;
import http.Listener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import kit.Case;
import kit.cleanup.CaseLeftovers;
import systems.s3.products.Minio;
import systems.s3.products.S3Proxy;

/** An S3 server beside those that are judged, as one case has it: others of this JVM used it before, unless they broke it. It keeps its objects when it is ended and started again. */
public record LentS3(Case c, S3Start.Shared lent) implements AutoCloseable {
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(2);

    /** The MinIO of {@code --minio-binary}, else S3Proxy. */
    public static LentS3 to(Case c) {
        Optional<Path> minio = c.options().minioBinary().map(file -> Program.executable("--minio-binary", file));
        var lent = new S3Start(c, minio.isPresent() ? new Minio() : new S3Proxy(), minio).shared("lent");
        lent.node().lentTo(c);
        return new LentS3(c, lent);
    }

    /** Empty, with a name that no other case has. It goes with the server: to remove a thousand objects one by one takes longer than to start another one. */
    public S3Bucket freshBucket() {
        return S3Objects.made(
                reached().named(JudgedBucket.OURS + UUID.randomUUID().toString().substring(0, 8)));
    }

    private S3Bucket reached() {
        return lent.served().bucket();
    }

    public Node process() {
        return lent.served().node();
    }

    /** Whether another case can have it. */
    public boolean isFree() {
        return lent.node().isFree();
    }

    /** The case is about to break it: nobody else gets it. */
    public void keep() {
        lent.node().keep();
    }

    /** Whether it refuses, as it should, a request that nobody signed. */
    public boolean answers() {
        try (var http = new Http("s3", reached().endpoint(), REQUEST_LIMIT, Listener.NONE)) {
            return http.get("/")
                    .attempt()
                    .filter(reply -> reply.status() == 403)
                    .isPresent();
        }
    }

    /** Gives it back, without buckets whose names another case may give, too. */
    @Override
    public void close() {
        if (!lent.node().giveBack(c)) return;
        try (var objects = new S3Objects(reached(), Listener.NONE)) {
            List<String> left = S3Document.of(objects.buckets()).texts("Bucket", "Name").stream()
                    .filter(name -> !name.startsWith(JudgedBucket.OURS))
                    .toList();
            CaseLeftovers.tell("bucket", left);
            if (!left.isEmpty()) lent.node().end();
        }
    }
}
