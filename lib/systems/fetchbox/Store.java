package systems.fetchbox;

import cluster.Node;
import http.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.SetupError;
import systems.s3.LentS3;
import systems.s3.S3Bucket;
import systems.s3.S3Objects;

/** Where a pipeline stores: buckets of the case, on an S3 server that cases use one after the other, or on the one that {@code --s3-endpoint} names (docs/systems/pipeline.md). */
final class Store implements AutoCloseable {
    /** The default one, as a reader beside the pipeline reaches it. */
    final S3Bucket bucket;
    private final Optional<LentS3> lent;
    private final Optional<Part> part;
    private final Case c;
    /** What has to go at the end. */
    private final List<S3Bucket> made = new ArrayList<>();
    private boolean closed;

    private Store(Case c, S3Bucket bucket, Optional<LentS3> lent) {
        this.c = c;
        this.bucket = bucket;
        this.lent = lent;
        part = lent.map(s3 -> new Part(c, s3.process(), s3::answers));
    }

    /** Ready, with its default bucket; it ends with the case at the latest. */
    static Store start(Case c) {
        Optional<S3Bucket> given = S3Bucket.fresh(c);
        if (given.isPresent()) return c.closeAtEnd(new Store(c, given.get(), Optional.empty())).with(given.get().name());
        var server = LentS3.to(c);
        return c.closeAtEnd(new Store(c, server.freshBucket(), Optional.of(server)));
    }

    /** Makes one more bucket, by a name that other cases may give theirs, too. */
    Store with(String name) {
        made.add(S3Objects.made(bucket.named(name)));
        return this;
    }

    /** For a case that may break it; nothing where it is somebody else's. */
    Optional<Part> part() {
        lent.ifPresent(LentS3::keep);
        return part;
    }

    /** For who only looks. */
    Optional<Node> process() { return lent.map(LentS3::process); }

    @Override public void close() {
        if (closed) return;
        closed = true;
        if (lent.isEmpty() || lent.get().isFree()) made.forEach(this::remove);
        lent.ifPresent(LentS3::close);
    }

    /** Some servers keep a bucket that lists nothing, once they refused a name in it. */
    private void remove(S3Bucket one) {
        try (var objects = new S3Objects(one, Listener.NONE)) {
            objects.remove();
        } catch (SetupError e) {
            if (lent.isEmpty()) c.note("left behind, to be removed by hand: " + e.getMessage());
            lent.ifPresent(LentS3::keep);
        }
    }
}
