package systems.s3;

import cluster.LossyDisks;
import cluster.Node;
import deploy.Deployed;
import deploy.Deployment;
import fault.BreakableNode;
import http.Http;
import http.Reply;
import hunt.SimpleTarget;
import hunt.Target;
import hunt.keys.KeyWorkload;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import kit.Case;
import kit.Running;
import kit.SetupError;
import kit.Skipped;
import kit.Unchecked;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/**
 * A bucket of one case on the S3 server that is judged, and the words by which the case asks it: by the AWS SDK with its default settings, and by signed
 * requests for what an SDK would not send. Under {@code --s3-bucket} it is a corner of that bucket, so that keys are named by {@link #key}.
 */
public final class JudgedBucket implements Deployed, Running, AutoCloseable {
    /** Begins the name of whatever a case makes. */
    static final String OURS = "casebook-";

    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(30);
    /** Codes of servers that do not know a request. */
    private static final Set<String> UNKNOWN = Set.of(
            "NotImplemented",
            "MethodNotAllowed",
            "InvalidRequest",
            "UnsupportedOperation",
            "InvalidLocationConstraint",
            "IllegalLocationConstraintException");

    private static final Duration LOOK_LIMIT = Duration.ofSeconds(2);
    private static final int UPLOAD_TRIES = 8;
    private static final int MOST_PAGES = 1000; // of a server that goes round in circles
    private final Case c;
    private final JudgedServer server;
    private final S3Bucket bucket;
    private final String prefix;
    private final S3Sdk usual;
    /** The usual one, unless the server cannot read its uploads: then most else could not be judged. */
    private final S3Sdk sdk;

    private final Http http;

    private JudgedBucket(Case c, JudgedServer server, S3Bucket bucket, String prefix) {
        this.c = c;
        this.server = server;
        this.bucket = bucket;
        this.prefix = prefix;
        usual = S3Sdk.of(c, bucket);
        boolean framed = c.settingUp(() -> Frames.taken(bucket, key("frames")));
        sdk = framed ? usual : c.closeAtEnd(new S3Sdk("s3", bucket, c.trail(), false));
        if (!framed)
            c.note("this server does not take every upload of an SDK with default settings (412), so that these are"
                    + " sent without frames where something else is judged");
        http = c.closeAtEnd(bucket.client(REQUEST_LIMIT, c.trail()));
    }

    /** Empty, on a server that other cases use, too. */
    public static JudgedBucket of(Case c) {
        JudgedServer server = JudgedServer.of(c);
        server.served().ifPresent(served -> c.closeAtEnd(new Borrowed(served)));
        return made(c, server);
    }

    /** Empty, on a server of this case alone, whose {@link #process} it may end; skipped for a server that others started. */
    public static JudgedBucket alone(Case c) {
        return made(c, JudgedServer.alone(c));
    }

    /** The same, whose data is on a disk that can {@link #losePower}. The case is skipped where the machine has neither FUSE nor ptrace. */
    public static JudgedBucket onLossyDisk(Case c) {
        JudgedBucket made = made(c, JudgedServer.alone(c, S3Start.Wish.LOSSY_DISK));
        LossyDisks.settle(c);
        return made;
    }

    /** Starts the next server of a hunt. */
    public static Target huntTarget(Case c, Target.Setup setup) {
        JudgedBucket s3 = setup.lossyDisks() ? onLossyDisk(c) : alone(c);
        s3.deployment().tolerates(JudgedServer.product(c.options()).faultModel());
        return SimpleTarget.of(s3, new KeyWorkload(c, s3.deployment(), List.of(1), new BucketAccess(s3))::run);
    }

    /** As {@link #alone}; the server begins as the program of {@code --old-binary}, until {@code node(1).upgrade()}. */
    public static JudgedBucket upgradable(Case c) {
        return made(c, JudgedServer.alone(c, S3Start.Wish.OLDER_RELEASE));
    }

    /** It has a node if the case has the server {@link #alone}, and a network if there is a {@link LinkedBucket}. */
    @Override
    public Deployment deployment() {
        return server.deployment();
    }

    static JudgedBucket made(Case c, JudgedServer server) {
        String ours = OURS + UUID.randomUUID().toString().substring(0, 13);
        boolean given = server.served().isEmpty() && !server.reached().name().isEmpty();
        S3Bucket bucket = given ? server.reached() : server.reached().named(ours);
        String prefix = given ? ours + "/" : "";
        toBeRemoved(c, server, bucket, prefix);
        if (!given) c.settingUp(() -> create(bucket));
        c.served();
        return c.closeAtEnd(new JudgedBucket(c, server, bucket, prefix));
    }

    /** Its server lists itself. */
    @Override
    public List<String> whereabouts() {
        return List.of("bucket " + bucket.name() + " at " + bucket.endpoint());
    }

    @Override
    public void close() {
        // its clients and its server are closed by the case
    }

    /** The AWS SDK's own client, set up for this server. It is closed at the end of the case. */
    public S3Client s3Client() {
        return S3Sdk.of(c, bucket).client();
    }

    /** What is on a server that Casebook started goes with it. */
    private static void toBeRemoved(Case c, JudgedServer server, S3Bucket bucket, String prefix) {
        if (server.served().isPresent()) return;
        MadeOnS3.removeAtEnd(c, bucket, prefix);
    }

    private static S3Bucket create(S3Bucket bucket) {
        return Unchecked.reword(
                SetupError.class,
                () -> S3Objects.made(bucket),
                e -> new SetupError(
                        e.getMessage() + "; if buckets cannot be created, name an existing one with --s3-bucket", e));
    }

    /** Whether the disk of a server that Casebook started has less room than this. */
    public boolean isShortOf(long bytes) {
        return server.served()
                .filter(s -> s.place().folder().toFile().getUsableSpace() < bytes)
                .isPresent();
    }

    String endpoint() {
        return bucket.endpoint();
    }

    /** The same by way of somebody in between. */
    JudgedBucket by(String otherEndpoint) {
        return new JudgedBucket(c, server, bucket.by(otherEndpoint), prefix);
    }

    /** One more bucket of this case; skipped where it may not make any. */
    public JudgedBucket another() {
        if (!prefix.isEmpty()) throw new Skipped("it needs a bucket of its own, and --s3-bucket names an existing one");
        return made(c, server);
    }

    /** Asks for a bucket whose name ends so; it goes with the case. @param configuration empty for the usual one */
    public Reply createBucket(String suffix, String configuration) {
        S3Bucket wanted = bucket.named(name() + suffix);
        toBeRemoved(c, server, wanted.madeBy(configuration), "");
        String body = configuration.isEmpty() ? wanted.configuration() : configuration;
        return new SignedRequest(http, wanted, "PUT", "/" + wanted.name())
                .body(body)
                .send();
    }

    /** The server's, of a case that has it {@link #alone}. */
    public Node process() {
        return server.served().orElseThrow().node();
    }

    /** The machine of {@link #process} loses power: it is gone, and with it what it did not fsync. Of a bucket {@link #onLossyDisk}. */
    public void losePower() {
        node(1).losePower();
    }

    /** After it was ended: starts it, and waits until it serves. */
    public void startAgain() {
        process().start();
        S3Start.awaitServing(server.served().orElseThrow());
        deployment().nodes().stream().findFirst().ifPresent(BreakableNode::isBack);
    }

    /** The client that users have. */
    public S3Sdk usual() {
        return usual;
    }

    /** An upload by the client that users have, for what is about uploads. Some servers refuse one in ten at random, which 412 judges: it is tried again. */
    public SdkAnswer<PutObjectResponse> upload(String key, byte[] body, Consumer<PutObjectRequest.Builder> more) {
        SdkAnswer<PutObjectResponse> put = uploadOnce(key, body, more);
        for (int i = 1; i < UPLOAD_TRIES && put.status() == 400; i++) put = uploadOnce(key, body, more);
        return put;
    }

    public SdkAnswer<PutObjectResponse> uploadOnce(String key, byte[] body, Consumer<PutObjectRequest.Builder> more) {
        return usual.put(name(), key(key), body, more);
    }

    public String name() {
        return bucket.name();
    }

    /** Who signs. */
    public String accessKeyId() {
        return bucket.accessKeyId();
    }

    /** Whether the server serves. */
    public boolean answers() {
        return signed("HEAD").within(LOOK_LIMIT).succeeds();
    }

    /** As the server knows it. */
    public String key(String key) {
        return prefix + key;
    }

    public SdkAnswer<PutObjectResponse> put(String key, byte[] body) {
        return sdk.put(name(), key(key), body);
    }

    public SdkAnswer<PutObjectResponse> put(String key, byte[] body, Consumer<PutObjectRequest.Builder> more) {
        return sdk.put(name(), key(key), body, more);
    }

    public SdkAnswer<ResponseBytes<GetObjectResponse>> get(String key) {
        return sdk.get(name(), key(key));
    }

    public SdkAnswer<ResponseBytes<GetObjectResponse>> get(String key, Consumer<GetObjectRequest.Builder> more) {
        return sdk.get(name(), key(key), more);
    }

    public SdkAnswer<HeadObjectResponse> head(String key) {
        return sdk.head(name(), key(key));
    }

    public SdkAnswer<HeadObjectResponse> head(String key, Consumer<HeadObjectRequest.Builder> more) {
        return sdk.head(name(), key(key), more);
    }

    public SdkAnswer<DeleteObjectResponse> delete(String key) {
        return sdk.delete(name(), key(key));
    }

    public SdkAnswer<DeleteObjectResponse> delete(String key, Consumer<DeleteObjectRequest.Builder> more) {
        return sdk.delete(name(), key(key), more);
    }

    /** Any other call, such as {@code s3 -> s3.copyObject(...)}; it names bucket and key by {@link #name} and {@link #key}. */
    public <T> SdkAnswer<T> ask(Function<S3Client, T> call) {
        return sdk.ask(call);
    }

    /** One page of the keys that begin so. */
    public SdkAnswer<ListObjectsV2Response> list(String begin, Consumer<ListObjectsV2Request.Builder> more) {
        return sdk.list(name(), r -> more.accept(r.prefix(key(begin))));
    }

    /** The keys of a page as the case named them; none where the list failed. */
    public List<String> keys(SdkAnswer<ListObjectsV2Response> page) {
        return page.result() == null
                ? List.of()
                : page.result().contents().stream().map(o -> cut(o.key())).toList();
    }

    /** Common prefixes, likewise. */
    public List<String> folders(SdkAnswer<ListObjectsV2Response> page) {
        return page.result() == null
                ? List.of()
                : page.result().commonPrefixes().stream()
                        .map(p -> cut(p.prefix()))
                        .toList();
    }

    /** All keys that begin so, page by page. */
    public List<String> keys(String begin) {
        List<String> keys = new ArrayList<>();
        String token = null;
        for (int pages = 0; pages < MOST_PAGES; pages++) {
            String from = token;
            var page = list(begin, r -> r.continuationToken(from));
            keys.addAll(keys(page));
            token = page.value(ListObjectsV2Response::nextContinuationToken);
            if (token == null) break;
        }
        return keys;
    }

    private String cut(String key) {
        return key.startsWith(prefix) ? key.substring(prefix.length()) : key;
    }

    /** A request as it is, for an object. */
    public SignedRequest signed(String method, String key) {
        return new SignedRequest(http, bucket, method, "/" + name() + "/" + key(key));
    }

    /** The same for the bucket. */
    public SignedRequest signed(String method) {
        return new SignedRequest(http, bucket, method, "/" + name());
    }

    /** As {@link #signed(String, String)}, with the bucket named by the host, as in {@code http://BUCKET.HOST/KEY}. @param key empty for the bucket itself */
    public SignedRequest byHost(String method, String key) {
        URI endpoint = URI.create(bucket.endpoint());
        String host = bucket.name() + "." + server.domain(c) + (endpoint.getPort() < 0 ? "" : ":" + endpoint.getPort());
        return new SignedRequest(
                http.calling(host),
                bucket.by(endpoint.getScheme() + "://" + host),
                method,
                "/" + (key.isEmpty() ? "" : key(key)));
    }

    /**
     * What is optional may be missing: the work, which judges it, is done only where the server knows such requests. One that takes them, and does
     * something else, is judged.
     *
     * @param first an answer to such a request
     */
    public void whereOffered(String what, SdkAnswer<?> first, Case.Work work) throws Exception {
        whereOffered(what, first.status(), first.errorCode(), work);
    }

    /** As above, by a signed request. */
    public void whereOffered(String what, Reply first, Case.Work work) throws Exception {
        whereOffered(what, first.status(), errorCode(first), work);
    }

    private void whereOffered(String what, int status, String code, Case.Work work) throws Exception {
        if (isUnknown(status, code)) c.note("not offered: " + what + " (" + status + " " + code + ")");
        else work.run();
    }

    private static boolean isUnknown(int status, String code) {
        return status == 501 || status == 405 || UNKNOWN.contains(code);
    }

    /** Skips the rest of a case that is about nothing else. */
    public void requireOffered(String what, SdkAnswer<?> first) {
        if (isUnknown(first.status(), first.errorCode())) throw notOffered(what, first.status(), first.errorCode());
    }

    /** As above, by a signed request. @param code by which such a server shows that it took it for something else */
    public void requireOffered(String what, Reply first, String code) {
        if (isUnknown(first.status(), errorCode(first)) || errorCode(first).equals(code))
            throw notOffered(what, first.status(), errorCode(first));
    }

    private static Skipped notOffered(String what, int status, String code) {
        return new Skipped("not offered: " + what + " (" + status + " " + code + ")");
    }

    /** Puts an object by a plain request, for a case that is not about uploads: what else is wrong with them shows elsewhere. Returns its ETag. */
    public String store(String key, byte[] body) {
        Reply put = signed("PUT", key)
                .header("content-type", "application/octet-stream")
                .body(body)
                .send();
        if (put.status() != 200) throw new SetupError("the case needs an object " + key + ": " + put);
        return put.header("etag");
    }

    /** What GET gives; null where there is no object. */
    public byte[] bytes(String key) {
        return get(key).value(ResponseBytes::asByteArray);
    }

    /** The code of an error that a signed request was answered, such as {@code BadDigest}; else empty. */
    public String errorCode(Reply reply) {
        return S3Document.errorCode(reply);
    }

    /** A client without keys. */
    public Http http() {
        return http;
    }

    /** The server of all cases, as one of them sees it: how it ends is told, and it stays. */
    private record Borrowed(ServedS3 served) implements AutoCloseable, Running {
        @Override
        public List<String> whereabouts() {
            return served.whereabouts();
        }

        @Override
        public List<String> lastWords(boolean all) {
            return served.node().lastWords(all);
        }

        @Override
        public void close() {
            /* it ends with the JVM */
        }
    }
}
