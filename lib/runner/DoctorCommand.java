package runner;

import cluster.LossyDisks;
import cluster.NodeClock;
import cluster.Port;
import crash.record.Recorder;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.SetupError;
import kit.Skipped;
import kit.cli.Subcommand;
import kit.os.BootId;
import kit.os.Namespaces;
import kit.os.OperatingSystem;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;
import simulation.Simulation;
import simulation.machine.OlderKernel;
import trace.Tracer;

/** {@code casebook doctor}: what this machine can do, and the remedy for what it cannot. It changes nothing. */
@Command(
        name = "doctor",
        description = "Shows which faults, searches and servers this machine has, and how to get the others.",
        footer = {"  ${ROOT-COMMAND-NAME} doctor"})
public final class DoctorCommand implements Subcommand {
    private static final List<Installable> SERVERS = List.of(
            new Installable("etcd", "--target etcd", "apt-get install etcd-server"),
            new Installable("mariadbd", "--target mariadb", "apt-get install mariadb-server"),
            new Installable("wsrep_sst_rsync", "--target galera", "apt-get install mariadb-server galera-4"),
            new Installable("rsync", "--target galera", "apt-get install rsync"),
            new Installable(
                    "patroni",
                    "--target patroni",
                    "pipx install 'patroni[etcd3,psycopg3]'; apt-get install postgresql etcd-server"),
            new Installable("mongod", "drivers/MongoReplicaSet.java", "conda install -c conda-forge mongodb"),
            new Installable("nats-server", "drivers/Nats*.java", "apt-get install nats-server"),
            new Installable("rabbitmq-server", "drivers/RabbitQuorumQueues.java", "apt-get install rabbitmq-server"),
            new Installable("weed", "--target seaweedfs", "conda install -c conda-forge seaweedfs"));

    private record Installable(String program, String neededBy, String remedy) {}

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        out.printf(
                "Java %s on %s %s, %d cores%n%nFaults%n",
                Runtime.version().feature(),
                System.getProperty("os.name"),
                System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors());
        row(out, "private network", "partitions of any server, faults on packets", Namespaces.unavailable());
        row(
                out,
                "proxies",
                "partitions of servers that take an address for each peer",
                problemOf(() -> Port.freeOn("127.1.1.2").close()));
        row(out, "lossy disks", "power loss, full and slow disks", LossyDisks.unavailableOnMachine());
        if (OperatingSystem.isLinux() && Namespaces.isRoot())
            row(out, "other users", "disk and clock faults of servers that refuse root", Tracer.obstacleToOtherUsers());
        row(out, "clocks", "clock skew", NodeClock.unavailableOnMachine());
        out.println("\nSearches");
        row(out, "crash states", "casebook crash, and hunts of storage libraries", Recorder.unavailable());
        row(
                out,
                "new boot id",
                "a power loss changes the boot id",
                BootId.unavailable().map(DoctorCommand::withRemedy));
        row(out, "simulation", "--simulate", Simulation.unavailable());
        String release = System.getProperty("os.version");
        if (Tracer.supportsPlatform())
            row(out, "simulated disks", "O_DIRECT and extended attributes", OlderKernel.gaps(release));
        out.println("\n"
                + "Servers (Kafka, PostgreSQL, Redis, ZooKeeper, Artemis and S3Proxy are downloaded when a case"
                + " needs them)");
        for (Installable server : SERVERS) {
            Optional<Path> found = OperatingSystem.onPath(server.program);
            row(
                    out,
                    server.program,
                    found.map(Path::toString).orElse(""),
                    Optional.of("for " + server.neededBy + ": " + server.remedy).filter(_ -> found.isEmpty()));
        }
        return 0;
    }

    private static String withRemedy(String problem) {
        if (!OperatingSystem.isLinux()) return problem;
        return problem + "; " + Namespaces.remedy(OperatingSystem.here().kernelSettings(), "mount namespaces");
    }

    private static void row(PrintStream out, String name, String detail, Optional<String> problem) {
        out.printf("  %-4s%-17s%s%n", problem.isEmpty() ? "ok" : "no", name, problem.orElse(detail));
    }

    private static Optional<String> problemOf(Runnable trial) {
        try {
            trial.run();
            return Optional.empty();
        } catch (Skipped | SetupError | UncheckedIOException e) {
            return Optional.of(e.getMessage());
        }
    }
}
