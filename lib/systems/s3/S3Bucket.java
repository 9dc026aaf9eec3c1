package systems.s3;

import deploy.Deployment;
import http.Http;
import http.Listener;
import http.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import kit.Case;
import kit.Gate;
import kit.Options;
import kit.SetupError;
import kit.Skipped;
import kit.text.Secrets;
import systems.s3.products.S3Proxy;
import tls.ClientTls;

/**
 * A bucket and how to reach it: of the server that {@code --s3-endpoint} names (docs/reference/runner.md#options-and-environment), else of an S3Proxy that the
 * case starts.
 *
 * @param endpoint such as {@code http://127.0.0.1:9000}; buckets are named by path style
 * @param sessionToken the third part of keys that last for one login; empty for others
 */
public record S3Bucket(String endpoint, String name, String region, String accessKeyId, String secretAccessKey,
                       String sessionToken) {
    static final String USUAL_REGION = "us-east-1";
    static final String BUNDLE = "AWS_CA_BUNDLE";
    private static final String HALF = "an S3 server is named by all of --s3-endpoint, --s3-access-key and --s3-secret-key, a bucket that is there by --s3-bucket besides, or by none of them";

    public S3Bucket(String endpoint, String name, String region, String accessKeyId, String secretAccessKey) {
        this(endpoint, name, region, accessKeyId, secretAccessKey, "");
    }

    /** The bucket for this case. Without its gate an external one is not touched: the rest of the case is skipped. */
    public static S3Bucket of(Case c) {
        return named(c.options()).map(b -> b.given(c, ", bucket " + b.name + " (as given)").harmless()).orElseGet(() -> embedded(c));
    }

    private S3Bucket harmless() {
        try (var objects = new S3Objects(this, Listener.NONE)) {
            BucketSettings.requireHarmless(this, objects);
        }
        return this;
    }

    private S3Bucket given(Case c, String how) {
        Gate.S3.shutReason(c.options()).ifPresent(reason -> { throw new Skipped(reason); });
        Secrets.keep(secretAccessKey);
        c.note("s3: " + endpoint + how);
        return this;
    }

    /** A fresh bucket of an S3Proxy of this case alone, whatever the command line names. */
    public static S3Bucket embedded(Case c) { return c.settingUp(() -> new S3Start(c, new S3Proxy(), Optional.empty()).ofCase(Deployment.local(c), drawn()).bucket()); }

    /** A bucket that nobody serves yet, with a secret of its own. */
    static S3Bucket drawn() {
        String secret = UUID.randomUUID().toString();
        Secrets.keep(secret);
        return new S3Bucket(null, "casebook", USUAL_REGION, "casebook", secret);
    }

    /** The same bucket by way of somebody in between. */
    public S3Bucket by(String otherEndpoint) { return like(otherEndpoint, name, region); }

    /** Another bucket of the same server. */
    public S3Bucket named(String otherName) { return like(endpoint, otherName, region); }

    private S3Bucket like(String there, String called, String where) {
        return new S3Bucket(there, called, where, accessKeyId, secretAccessKey, sessionToken);
    }

    /** The same, at the address of its region: Amazon answers 301 at any other (general/latest/gr/s3.html). */
    S3Bucket madeBy(String configuration) {
        String where = configuration.replaceFirst("(?s).*<LocationConstraint>([^<]+)<.*", "$1");
        if (where.isEmpty()) return this;
        String there = endpoint.replaceFirst("^(https?://s3)([.-][a-z0-9-]+)?(\\.amazonaws\\.com)", "$1." + where + "$3");
        return there.equals(endpoint) ? this : like(there, name, where);
    }

    /** The body of a request that makes it: any region but the first is named (AmazonS3/latest/API/API_CreateBucket.html). */
    String configuration() {
        return region.equals(USUAL_REGION) ? "" : """
            <CreateBucketConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><LocationConstraint>%s</LocationConstraint>\
            </CreateBucketConfiguration>""".formatted(region);
    }

    /** Plain text, or TLS with the authorities that the AWS CLI and boto3 would believe. */
    ClientTls tls() {
        if (!endpoint.startsWith("https:")) return ClientTls.PLAIN;
        String bundle = System.getenv(BUNDLE);
        return bundle == null || bundle.isBlank() ? ClientTls.ofThisJvm() : ClientTls.ofBundle(Path.of(bundle));
    }

    /** A client that sends again what the server put off. */
    Http client(Duration limit, Listener listener) {
        return new Http("s3", endpoint, tls(), limit, listener).repeating(S3Bucket::isPutOff);
    }

    /** Whether the server wants to be asked later, which a HEAD has no body to say (developerguide/ErrorBestPractices.html). */
    static boolean isPutOff(Reply reply) {
        return reply.status() == 503 && (reply.asked().startsWith("HEAD ") || S3Document.errorCode(reply).startsWith("SlowDown"));
    }

    /** What an archived object's url is for a key that needs no escape (docs/contracts/object-store.md#archive). */
    public String url(String key) { return "s3://" + name + "/" + key; }

    /**
     * A bucket that is not there yet, with a name that nobody else has, on the server that {@code --s3-endpoint} names (docs/systems/pipeline.md);
     * empty when none is named. Without its gate an external one is not touched: the case is skipped.
     */
    public static Optional<S3Bucket> fresh(Case c) {
        String name = "casebook-" + UUID.randomUUID().toString().substring(0, 8);
        return server(c.options(), name).map(server -> server.given(c, " (as given), with buckets of this case"));
    }

    static Optional<S3Bucket> named(Options options) {
        Optional<S3Bucket> server = server(options, options.s3Bucket().orElse(""));
        if (server.isPresent() != options.s3Bucket().isPresent()) throw new SetupError(HALF);
        return server;
    }

    private static Optional<S3Bucket> server(Options options, String bucket) {
        long given = Stream.of(options.s3Endpoint(), options.s3AccessKey(), options.s3SecretKey()).filter(Optional::isPresent).count();
        if (given == 0) return Optional.empty();
        if (given < 3) throw new SetupError(HALF);
        String endpoint = options.s3Endpoint().get().replaceAll("/+$", "");
        if (!endpoint.matches("https?://[^/]+")) throw new SetupError("--s3-endpoint " + endpoint + ": not of the form http://host:port");
        Http.urlWithHost(endpoint);
        endpoint = endpoint.replaceFirst("^(http://.*):80$|^(https://.*):443$", "$1$2"); // clients leave such a port out of the host that they sign, and proxies rely on it
        return Optional.of(new S3Bucket(endpoint, bucket, options.s3Region().orElse(USUAL_REGION), options.s3AccessKey().get(), options.s3SecretKey().get()));
    }

    /** Without the secret: it stands in messages. */
    @Override public String toString() { return endpoint + "/" + name; }
}
