package systems.s3.products;

import cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.text.Json;

/** SeaweedFS: master, volume server, filer and gateway in one process, beside which there may be more volume servers. */
public final class SeaweedFs implements S3Product {
    /** How many ports a further volume server has. At the first it answers {@link #HEALTH}. */
    public static final int PORTS_OF_OTHERS = 2;
    /** The path that is answered 200 as long as it serves. */
    public static final String HEALTH = "/healthz";

    private static final int MASTER = 4; // the first of its two ports

    @Override
    public String program() {
        return "weed";
    }

    @Override
    public String remedy() {
        return "conda install -c conda-forge seaweedfs, or brew install seaweedfs";
    }

    @Override
    public int ports() {
        return 8;
    }

    @Override
    public List<String> arguments(S3Place place) throws IOException {
        Path users = place.folder().resolve("s3.json");
        var keys = List.of(Map.of("accessKey", place.accessKeyId(), "secretKey", place.secretAccessKey()));
        var actions = List.of("Admin", "Read", "List", "Tagging", "Write");
        var user = Map.of("name", "casebook", "credentials", keys, "actions", actions);
        Json.MAPPER.writeValue(users.toFile(), Map.of("identities", List.of(user)));
        Path data = Files.createDirectories(place.folder().resolve("data"));
        return List.of(
                "-logtostderr=true",
                "server",
                "-dir=" + data,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.volumeSizeLimitMB=64",
                "-master.defaultReplication=" + (place.copies() ? "001" : "000"),
                "-volume.max=0",
                "-s3",
                "-s3.config=" + users,
                "-s3.domainName=" + domain(),
                "-s3.iam=false",
                "-s3.port=" + place.port(0),
                "-s3.port.grpc=" + place.port(1),
                "-filer",
                "-filer.port=" + place.port(2),
                "-filer.port.grpc=" + place.port(3),
                "-master.port=" + place.port(MASTER),
                "-master.port.grpc=" + place.port(MASTER + 1),
                "-volume.port=" + place.port(6),
                "-volume.port.grpc=" + place.port(7));
    }

    /** Each service that it begins to offer by default would listen at a port that two servers cannot share. */
    @Override
    public List<String> newerOptions(Program program) throws IOException {
        String help = ChildProcess.run(ChildProcess.of(program.with(List.of("server", "-h"))))
                .text();
        return Stream.of("-master.telemetry=false", "-s3.port.iceberg=0", "-s3.port.lance=0")
                .filter(option -> List.of(help.split("\\s+")).contains(option.replaceFirst("=.*", "")))
                .toList();
    }

    /** Its parts talk to each other by sockets in /tmp, wherever the temporary folder is. */
    @Override
    public List<Path> strays(S3Place place) {
        return Stream.of(
                        "s3-" + place.port(0),
                        "s3-grpc-" + place.port(1),
                        "filer-" + place.port(2),
                        "filer-grpc-" + place.port(3),
                        "master-grpc-" + place.port(MASTER + 1),
                        "volume-grpc-" + place.port(7))
                .map(SeaweedFs::socket)
                .toList();
    }

    /** As {@link #strays}, of a further volume server. */
    public List<Path> straysOfOther(S3Place own) {
        return List.of(socket("volume-grpc-" + own.port(1)));
    }

    private static Path socket(String name) {
        return Path.of("/tmp/seaweedfs-" + name + ".sock");
    }

    /**
     * The command line of a further volume server, after the program.
     *
     * @param known the address by which all others know it, with the same ports
     */
    public List<String> joining(S3Place first, S3Place own, String known) throws IOException {
        return List.of(
                "-logtostderr=true",
                "volume",
                "-dir=" + Files.createDirectories(own.folder().resolve("data")),
                "-max=0",
                "-master=127.0.0.1:" + first.port(MASTER) + "." + first.port(MASTER + 1),
                "-ip=" + known,
                "-ip.bind=" + own.host(),
                "-port=" + own.port(0),
                "-port.grpc=" + own.port(1));
    }
}
