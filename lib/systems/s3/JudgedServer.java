package systems.s3;

import cluster.Leaks;
import cluster.Node;
import deploy.Deployment;
import http.Listener;
import http.NoAnswer;
import http.NoHandshake;
import http.Relay;
import http.Reply;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kit.At;
import kit.Case;
import kit.Options;
import kit.Patience;
import kit.Skipped;
import kit.UsageError;
import kit.text.Secrets;
import search.Choices;
import systems.s3.planted.Defect;
import systems.s3.products.S3Product;
import systems.s3.products.S3Products;

/**
 * The S3 server that is judged: the one of {@code --at}, else a product.
 *
 * @param reached how, with the name of a bucket that is there or an empty one
 * @param served  its process, where Casebook started it
 * @param deployment has no nodes unless the case has the server for itself
 */
record JudgedServer(S3Bucket reached, Optional<ServedS3> served, Deployment deployment) {
    private static final Duration START_LIMIT = Duration.ofSeconds(30);
    private static final Duration PROBE_PAUSE = Duration.ofMillis(100);

    /** One that other cases of this JVM use, too. */
    static JudgedServer of(Case c) {
        if (!c.options().at().isEmpty())
            return new JudgedServer(standing(c.options()), Optional.empty(), Deployment.local(c));
        var start = new S3Start(c, product(c.options()), c.options().binary());
        return judged(
                c,
                Deployment.local(c),
                c.settingUp(() -> start.shared(start.hasDefects() ? "with defects" : "judged"))
                        .served());
    }

    /** One that the case may end, pause and start again. */
    static JudgedServer alone(Case c, S3Start.Wish... wishes) {
        if (!c.options().at().isEmpty()) throw new Skipped("it restarts the server, which is not allowed with --at");
        var deployment = Deployment.local(c);
        ServedS3 own = c.settingUp(
                () -> new S3Start(c, product(c.options()), c.options().binary())
                        .ofCase(deployment, S3Bucket.drawn(), wishes));
        return judged(c, deployment, own);
    }

    /** By way of what {@code --defect} plants, if anything. */
    private static JudgedServer judged(Case c, Deployment deployment, ServedS3 served) {
        List<Node> node = List.of(served.node().judged());
        if (!Choices.isHunt(c)) c.closeAtEnd(() -> Leaks.atEnd(c, node));
        List<String> planted = c.options().defects();
        S3Bucket reached = planted.isEmpty()
                ? served.bucket()
                : served.bucket()
                        .by(c.closeAtEnd(Defect.in(new Relay(served.bucket().endpoint()), planted))
                                .url());
        return new JudgedServer(reached, Optional.of(served), deployment);
    }

    /** Below which it may find buckets: the name by which it is known, if it has one. */
    String domain(Case c) {
        if (served.isPresent()) return product(c.options()).domain();
        String host = URI.create(reached.endpoint()).getHost();
        return host.matches("[0-9.]+|\\[.*]") ? "localhost" : host;
    }

    static S3Product product(Options options) {
        return options.targetGiven().flatMap(S3Products::named).orElseGet(S3Products::usual);
    }

    /** @throws UsageError when its keys are not named */
    static S3Bucket standing(Options options) {
        At at = options.at().getFirst();
        String id = options.s3AccessKey()
                .or(() -> options.environment("AWS_ACCESS_KEY_ID"))
                .orElseThrow(() -> noKeys(at, "AWS_ACCESS_KEY_ID"));
        String secret = options.s3SecretKey()
                .or(() -> options.environment("AWS_SECRET_ACCESS_KEY"))
                .orElseThrow(() -> noKeys(at, "AWS_SECRET_ACCESS_KEY"));
        // it belongs to the keys of the environment
        String token = options.s3AccessKey().isPresent()
                ? ""
                : options.environment("AWS_SESSION_TOKEN").orElse("");
        Secrets.keep(secret);
        Secrets.keep(token);
        // boto3 and version 2 of the AWS CLI hear the second name alone
        // (docs.aws.amazon.com/sdkref/latest/guide/feature-region.html)
        String region = options.s3Region()
                .or(() -> options.environment("AWS_REGION"))
                .or(() -> options.environment("AWS_DEFAULT_REGION"))
                .orElse(S3Bucket.USUAL_REGION);
        return new S3Bucket(at.url(), options.s3Bucket().orElse(""), region, id, secret, token);
    }

    private static UsageError noKeys(At at, String variable) {
        return new UsageError("--at " + at + ": set " + variable + ", such as by export " + variable
                + "=…; credentials are read from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. To use a"
                + " profile or a login, run eval \"$(aws configure export-credentials --format env)\"");
    }

    private static String why(S3Bucket at, Reply reply, String code) {
        return switch (code) {
            case "RequestTimeTooSkewed" ->
                ": its clock says " + reply.header("date") + ", and that of this machine " + Instant.now()
                        + "; set the one that is wrong";
            case "AuthorizationHeaderMalformed" ->
                " is in another region than " + at.region() + ": set AWS_REGION to the one that it names: " + reply;
            case "ExpiredToken", "InvalidToken" ->
                " refuses AWS_SESSION_TOKEN: " + code + "; log in again, and set all three variables of the keys";
            default ->
                reply.status() != 403
                        ? " does not answer as an S3 server: " + reply
                        : " refuses the keys of AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY: "
                                + (code.isEmpty() ? "403" : code);
        };
    }

    /** A balancer or a container's port accepts connections and drops them while the server behind it is starting. */
    private static Reply probe(S3Bucket at, S3Objects objects, Duration limit) {
        var patience = Patience.of(limit);
        for (boolean first = true; ; first = false) {
            try {
                return at.name().isEmpty() ? objects.buckets() : objects.ask("GET", "", "max-keys=1");
            } catch (NoAnswer e) {
                if (!isDropped(e.getCause()) || patience.isOver()) throw e;
                if (first)
                    System.err.println(at.endpoint() + " drops connections; waiting up to " + limit.toSeconds() + " s");
                patience.pause(PROBE_PAUSE);
            }
        }
    }

    private static boolean isDropped(Throwable cause) {
        return cause instanceof EOFException
                || (cause instanceof SocketException && !(cause instanceof ConnectException));
    }

    /** @throws UsageError that tells why the server of {@code --at} cannot be judged as it was named */
    static void requireAnswer(S3Bucket at) {
        requireAnswer(at, START_LIMIT);
    }

    static void requireAnswer(S3Bucket at, Duration limit) {
        try (var objects = new S3Objects(at, Listener.NONE)) {
            Reply reply = probe(at, objects, limit);
            String code = S3Document.errorCode(reply);
            if (reply.status() == 200 && !at.name().isEmpty()) BucketSettings.requireHarmless(at, objects);
            if (reply.status() == 200 || at.name().isEmpty() && code.equals("AccessDenied"))
                return; // who may not list buckets may still make one
            if (code.equals("NoSuchBucket"))
                throw new UsageError("--s3-bucket " + at.name() + ": " + at.endpoint()
                        + " has no such bucket; leave the flag out where cases may make buckets of their own");
            throw new UsageError("--at " + at.endpoint() + why(at, reply, code));
        } catch (NoAnswer e) {
            if (e.getCause() instanceof NoHandshake tls)
                throw new UsageError("--at " + at.endpoint() + ": " + tls.getMessage() + "; " + S3Bucket.BUNDLE
                        + "=FILE names a PEM file of CA certificates to trust");
            throw new UsageError("--at " + at.endpoint()
                    + ": no server answers there; start the server, or correct the address (" + e.getMessage() + ")");
        }
    }
}
