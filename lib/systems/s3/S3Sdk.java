package systems.s3;

import http.Listener;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.TrustManager;
import kit.Case;
import kit.Unchecked;
import kit.verdict.RequestOutcome;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.presigner.PresignedRequest;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.S3Configuration;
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
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/**
 * The S3 client that users have: the AWS SDK v2, given an endpoint, a region, a pair of keys and path style, and left alone otherwise.
 * No call throws: what the SDK returned or threw, and what the server really said, is in its {@link SdkAnswer}.
 */
public final class S3Sdk implements AutoCloseable {
    private static final String NOWHERE = "no-such-file-of-casebook";
    private static final Duration VALID = Duration.ofHours(1);
    private final String name;
    private final Listener listener;
    private final RecordingHttpClient exchanges;
    private final S3Client client;
    private final S3Bucket server;
    private final AwsCredentials keys;

    /** @param name how the server is called in messages, such as {@code n1}; @param listener hears every exchange */
    public S3Sdk(String name, S3Bucket server, Listener listener) {
        this(name, server, listener, true);
    }

    /** @param framed as by default; else what it uploads has neither frames nor a checksum, for servers that cannot read them */
    S3Sdk(String name, S3Bucket server, Listener listener, boolean framed) {
        this.name = name;
        this.server = server;
        this.listener = listener;
        keys = server.sessionToken().isEmpty()
                ? AwsBasicCredentials.create(server.accessKeyId(), server.secretAccessKey())
                : AwsSessionCredentials.create(server.accessKeyId(), server.secretAccessKey(), server.sessionToken());
        exchanges = new RecordingHttpClient(name, new CoalescingHttpClient(client(server)), listener);
        client = settled(framed)
                .endpointOverride(URI.create(server.endpoint()))
                .region(Region.of(server.region()))
                .credentialsProvider(StaticCredentialsProvider.create(keys))
                .forcePathStyle(true)
                .httpClient(exchanges)
                .build();
    }

    /** A client of this server for one case. */
    public static S3Sdk of(Case c, S3Bucket server) {
        return c.closeAtEnd(new S3Sdk("s3", server, c.trail()));
    }

    /**
     * The SDK's own defaults, said aloud: left unsaid, it looks for them in the environment, in files of the user's and, where these say
     * {@code auto}, at the metadata address of a cloud. It reads those files whatever it is told, so that it is led to none.
     */
    private static S3ClientBuilder settled(boolean framed) {
        for (String file : List.of("aws.configFile", "aws.sharedCredentialsFile")) System.setProperty(file, NOWHERE);
        System.setProperty("aws.disableEc2Metadata", "true");
        return S3Client.builder()
                .defaultsMode(DefaultsMode.LEGACY)
                .overrideConfiguration(o -> o.retryStrategy(RetryMode.LEGACY))
                .dualstackEnabled(false)
                .fipsEnabled(false)
                .serviceConfiguration(
                        S3Configuration.builder().chunkedEncodingEnabled(framed).build())
                .requestChecksumCalculation(
                        framed ? RequestChecksumCalculation.WHEN_SUPPORTED : RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_SUPPORTED);
    }

    private static SdkHttpClient client(S3Bucket server) {
        var tls = server.tls();
        var builder = UrlConnectionHttpClient.builder()
                .proxyConfiguration(ProxyConfiguration.builder()
                        .useSystemPropertyValues(false)
                        .useEnvironmentVariablesValues(false)
                        .build());
        // with none named, even a client of plain HTTP reads all authorities of the JDK
        TrustManager[] trusted = tls.on() ? new TrustManager[] {tls.trust()} : new TrustManager[0];
        return builder.tlsTrustManagersProvider(() -> trusted).build();
    }

    /** The SDK's own client. Its calls throw as usual, and are in the log of the case. */
    public S3Client client() {
        return client;
    }

    /** Any call of the SDK, such as {@code s3 -> s3.headBucket(r -> r.bucket("b"))}. */
    public <T> SdkAnswer<T> ask(Function<S3Client, T> call) {
        exchanges.take();
        try {
            return new SdkAnswer<>(call.apply(client), null, exchanges.take());
        } catch (SdkException e) {
            if (!(e instanceof SdkServiceException))
                listener.failed(
                        RequestOutcome.of(e),
                        "the SDK on " + name + " -> " + e.getMessage(),
                        e.getClass().getSimpleName());
            return new SdkAnswer<>(null, e, exchanges.take());
        }
    }

    public SdkAnswer<PutObjectResponse> put(String bucket, String key, byte[] body) {
        return put(bucket, key, body, r -> {});
    }

    /** @param more what else the request says, such as {@code r -> r.ifNoneMatch("*")} */
    public SdkAnswer<PutObjectResponse> put(
            String bucket, String key, byte[] body, Consumer<PutObjectRequest.Builder> more) {
        return ask(s3 -> s3.putObject(r -> more.accept(r.bucket(bucket).key(key)), RequestBody.fromBytes(body)));
    }

    public SdkAnswer<ResponseBytes<GetObjectResponse>> get(String bucket, String key) {
        return get(bucket, key, r -> {});
    }

    public SdkAnswer<ResponseBytes<GetObjectResponse>> get(
            String bucket, String key, Consumer<GetObjectRequest.Builder> more) {
        return ask(s3 -> s3.getObjectAsBytes(r -> more.accept(r.bucket(bucket).key(key))));
    }

    public SdkAnswer<HeadObjectResponse> head(String bucket, String key) {
        return head(bucket, key, r -> {});
    }

    public SdkAnswer<HeadObjectResponse> head(String bucket, String key, Consumer<HeadObjectRequest.Builder> more) {
        return ask(s3 -> s3.headObject(r -> more.accept(r.bucket(bucket).key(key))));
    }

    public SdkAnswer<DeleteObjectResponse> delete(String bucket, String key) {
        return delete(bucket, key, r -> {});
    }

    public SdkAnswer<DeleteObjectResponse> delete(
            String bucket, String key, Consumer<DeleteObjectRequest.Builder> more) {
        return ask(s3 -> s3.deleteObject(r -> more.accept(r.bucket(bucket).key(key))));
    }

    /** One page of a bucket. */
    public SdkAnswer<ListObjectsV2Response> list(String bucket, Consumer<ListObjectsV2Request.Builder> more) {
        return ask(s3 -> s3.listObjectsV2(r -> more.accept(r.bucket(bucket))));
    }

    /** The path and query of a URL by which anybody may put this object for a while, without keys. */
    public String presignedPut(String bucket, String key) {
        return presigned(
                VALID,
                p -> p.presignPutObject(r -> r.signatureDuration(VALID)
                        .putObjectRequest(o -> o.bucket(bucket).key(key))));
    }

    /** As {@link #presignedPut}, to get it. */
    public String presignedGet(String bucket, String key) {
        return presignedGet(bucket, key, VALID, r -> {});
    }

    /** @param more what else it asks for, such as {@code r -> r.responseContentType("text/plain")} */
    public String presignedGet(String bucket, String key, Duration valid, Consumer<GetObjectRequest.Builder> more) {
        return presigned(
                valid,
                p -> p.presignGetObject(r -> r.signatureDuration(valid)
                        .getObjectRequest(o -> more.accept(o.bucket(bucket).key(key)))));
    }

    private String presigned(Duration valid, Function<S3Presigner, PresignedRequest> request) {
        var paths = S3Configuration.builder().pathStyleAccessEnabled(true).build();
        try (var presigner = S3Presigner.builder()
                .endpointOverride(URI.create(server.endpoint()))
                .region(Region.of(server.region()))
                .credentialsProvider(StaticCredentialsProvider.create(keys))
                .dualstackEnabled(false)
                .fipsEnabled(false)
                .serviceConfiguration(paths)
                .build()) {
            return signedByItsClock(valid, request.apply(presigner).httpRequest());
        }
    }

    /** The SDK signs by our clock alone, so that a URL would end too early or late where the server's differs. */
    private String signedByItsClock(Duration valid, SdkHttpRequest signed) {
        var bare = signed.toBuilder().clearQueryParameters();
        signed.forEachRawQueryParameter((word, values) -> {
            if (!word.startsWith("X-Amz-")) bare.putRawQueryParameter(word, values);
        });
        URI url = AwsV4HttpSigner.create()
                .sign(r -> r.identity(keys)
                        .request(bare.build())
                        .putProperty(AwsV4HttpSigner.REGION_NAME, server.region())
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
                        .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                        .putProperty(HttpSigner.SIGNING_CLOCK, clock())
                        .putProperty(AwsV4HttpSigner.AUTH_LOCATION, AwsV4HttpSigner.AuthLocation.QUERY_STRING)
                        .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, valid))
                .request()
                .getUri();
        return url.getRawPath() + "?" + url.getRawQuery();
    }

    /** As far as the server tells the time, by the second. */
    private Clock clock() {
        String date = ask(S3Client::listBuckets).header("date");
        return Unchecked.orElse(
                Clock.systemUTC(),
                DateTimeParseException.class,
                () -> Clock.offset(
                        Clock.systemUTC(),
                        Duration.between(
                                Instant.now(), DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from))));
    }

    @Override
    public void close() {
        client.close();
        exchanges.close();
    }
}
