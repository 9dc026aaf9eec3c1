package kit.verdict;

import java.util.List;
import kit.SetupError;

/** The libraries that {@code casebook-core} leaves out. Their versions are in lib/Casebook.java. */
public enum ClientLibrary {
    AWS(
            "the AWS SDK",
            "software.amazon.awssdk",
            new Artifact("software.amazon.awssdk:s3", "software.amazon.awssdk.services.s3.S3Client"),
            new Artifact(
                    "software.amazon.awssdk:url-connection-client",
                    "software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient")),
    KAFKA(
            "the Kafka client",
            "org.apache.kafka",
            new Artifact("org.apache.kafka:kafka-clients", "org.apache.kafka.clients.admin.Admin")),
    IGGY("the Iggy client", "org.apache.iggy", new Artifact("org.apache.iggy:iggy", "org.apache.iggy.Iggy")),
    JEDIS("Jedis", "redis.clients", Artifact.JEDIS),
    EMBEDDED_REDIS(
            "the embedded Redis",
            "redis.embedded",
            new Artifact("org.signal:embedded-redis", "redis.embedded.RedisExecProvider"),
            Artifact.JEDIS),
    /** Before gRPC, whose package includes this one. */
    TLS_MANAGERS(
            "gRPC's TLS support",
            "io.grpc.util",
            new Artifact("io.grpc:grpc-util", "io.grpc.util.AdvancedTlsX509TrustManager")),
    GRPC(
            "gRPC",
            "io.grpc",
            new Artifact("io.grpc:grpc-netty-shaded", "io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder"),
            new Artifact("io.grpc:grpc-protobuf", "io.grpc.protobuf.ProtoUtils"),
            new Artifact("io.grpc:grpc-stub", "io.grpc.stub.ClientCalls"),
            Artifact.PROTOBUF),
    PROTOBUF("Protocol Buffers", "com.google.protobuf", Artifact.PROTOBUF),
    BOUNCY_CASTLE(
            "Bouncy Castle",
            "org.bouncycastle",
            new Artifact("org.bouncycastle:bcpkix-jdk18on", "org.bouncycastle.cert.X509CertificateHolder")),
    POSTGRESQL(
            "the PostgreSQL driver",
            "org.postgresql",
            new Artifact("org.postgresql:postgresql", "org.postgresql.Driver")),
    MARIADB(
            "the MariaDB driver",
            "org.mariadb",
            new Artifact("org.mariadb.jdbc:mariadb-java-client", "org.mariadb.jdbc.Driver")),
    ICED(
            "the instruction decoder",
            "com.github.icedland",
            new Artifact("io.github.icedland.iced:iced-x86", "com.github.icedland.iced.x86.Instruction")),
    SQLITE("the SQLite driver", "org.sqlite", new Artifact("org.xerial:sqlite-jdbc", "org.sqlite.JDBC"));

    /** An artifact as {@code GROUP:ARTIFACT}, with a class that shows whether it is present. */
    public record Artifact(String name, String markerClass) {
        private static final Artifact JEDIS = new Artifact("redis.clients:jedis", "redis.clients.jedis.Jedis");
        private static final Artifact PROTOBUF =
                new Artifact("com.google.protobuf:protobuf-java", "com.google.protobuf.DynamicMessage");

        boolean isIn(ClassLoader loader) {
            return loader.getResource(markerClass.replace('.', '/') + ".class") != null;
        }
    }

    final String title;
    final String packageName;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<Artifact> artifacts;

    ClientLibrary(String title, String packageName, Artifact... artifacts) {
        this.title = title;
        this.packageName = packageName;
        this.artifacts = List.of(artifacts);
    }

    public List<Artifact> artifacts() {
        return artifacts;
    }

    /** Whether the kit's classes can use it. */
    public boolean isPresent() {
        return missingIn(ClientLibrary.class.getClassLoader()).isEmpty();
    }

    /** For code that cannot pass on the error of a missing class. */
    public void require() {
        List<Artifact> missing = missingIn(ClientLibrary.class.getClassLoader());
        if (!missing.isEmpty()) throw new SetupError(new MissingLibrary(this, missing).message());
    }

    List<Artifact> missingIn(ClassLoader loader) {
        return artifacts.stream().filter(artifact -> !artifact.isIn(loader)).toList();
    }
}
