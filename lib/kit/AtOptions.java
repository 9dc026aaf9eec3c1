package kit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Options for servers that run already, and for those of which there are two releases (docs/reference/java-drivers.md#servers-that-run-already, docs/systems/s3.md). */
public final class AtOptions {
    @Option(
            names = "--at",
            paramLabel = "ADDRESS",
            split = ",",
            description = "test a running server, given as HOST:PORT of its nodes,"
                    + " S3 URLs or JDBC URLs; cases remove the data they add")
    List<String> addresses = new ArrayList<>();

    @Option(
            names = "--on",
            paramLabel = "WAY",
            description = "where the nodes of --driver or a service run: ssh:HOST,HOST,HOST, compose:FILE or"
                    + " kubernetes:sts/NAME")
    String on;

    @Option(
            names = "--network",
            paramLabel = "KIND",
            description = "network between the nodes of a driver, a service or etcd: private,"
                    + " proxies, or auto (default: private if nodes would bypass proxies)")
    NetworkChoice network = NetworkChoice.AUTO;

    @Option(
            names = "--fuse",
            description = "mount disks that can lose power with FUSE, for a server that cannot run traced")
    boolean fuse;

    @Option(
            names = "--yes",
            description = "with --at or --on: allow cases to write to other machines and inject faults")
    boolean yes;

    @Option(
            names = "--old-binary",
            paramLabel = "FILE",
            description = "the release to upgrade from, for cases that upgrade a cluster under load")
    Path olderBinary;

    /** One for each node; none without the flag. @throws UsageError for one that is no address, or that of another machine without {@code --yes} */
    List<At> nodes() {
        List<At> nodes = addresses.stream().map(At::parse).toList();
        if (nodes.stream().distinct().count() < nodes.size())
            throw new UsageError("--at " + String.join(",", addresses) + ": a node is named twice");
        nodes.stream().filter(node -> !yes && !node.isLoopback()).findFirst().ifPresent(node -> {
            throw new UsageError(
                    "--at " + node + " may be on another machine, and cases write to it: add --yes to allow that");
        });
        return nodes;
    }
}
