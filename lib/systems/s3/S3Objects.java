package systems.s3;

import http.Http;
import http.Listener;
import http.Percent;
import http.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kit.SetupError;

/** What a bucket holds, read by a client of its own: signed requests, path style. */
public final class S3Objects implements AutoCloseable {
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(15);
    private final S3Bucket bucket;
    private final Http http;

    /** @param listener hears every exchange */
    public S3Objects(S3Bucket bucket, Listener listener) {
        this.bucket = bucket;
        http = bucket.client(REQUEST_LIMIT, listener);
    }

    /** What the server says when it is asked for its buckets: 200, once it serves. */
    Reply buckets() { return new SignedRequest(http, bucket, "GET", "/").send(); }

    /** Makes the bucket. */
    public S3Objects create() {
        Reply made = new SignedRequest(http, bucket, "PUT", "/" + bucket.name()).body(bucket.configuration()).send();
        if (made.status() != 200) throw new SetupError("no bucket " + bucket + ": " + made);
        return this;
    }

    /** Makes the bucket by a client of its own, and returns it. */
    public static S3Bucket made(S3Bucket bucket) {
        try (var objects = new S3Objects(bucket, Listener.NONE)) { return objects.create().bucket; }
    }

    /** Removes the bucket and what it holds. */
    public void remove() {
        for (String key : keys()) ask("DELETE", key, "");
        Reply gone = ask("DELETE", "", "");
        if (gone.status() != 204) throw new SetupError("bucket " + bucket + " stays: " + gone);
    }

    /** All keys in order, page by page. */
    public List<String> keys() {
        List<String> keys = new ArrayList<>();
        String from = "";
        do {
            S3Document page = S3Document.of(ask("GET", "", from + "list-type=2"));
            keys.addAll(page.keys());
            String next = page.text("NextContinuationToken");
            from = next.isEmpty() ? "" : "continuation-token=" + Percent.query(next) + "&";
        } while (!from.isEmpty());
        return keys;
    }

    /** The object with its headers, or the answer that there is none. */
    public Reply get(String key) { return ask("GET", key, ""); }

    /** @param key empty for the bucket itself; @param query as it is sent */
    Reply ask(String method, String key, String query) {
        String path = "/" + bucket.name() + (key.isEmpty() ? "" : "/" + key);
        return new SignedRequest(http, bucket, method, path).query(query).send();
    }

    /** As part of what {@link #ask} sends. */
    static String query(String name, String value) { return name + "=" + Percent.query(value).replace("%7E", "~"); }

    @Override public void close() { http.close(); }
}
