package kit;

import java.nio.file.Path;
import java.util.Optional;
import kit.cli.OptionUsage;
import picocli.CommandLine.Option;

/** Options for cases of a key-value cluster (docs/contracts/key-value.md). */
public final class KvOptions {
    OptionUsage usage = new OptionUsage();
    @Option(names = "--ferrium-binary", paramLabel = "FILE", description = "real ferrium-server for the key-value cases (FERRIUM_BINARY)")
    Path ferriumBinary;
    @Option(names = "--etcd-binary", paramLabel = "FILE", description = "etcd for the key-value cases; implies --target etcd (default: the etcd on the PATH)")
    Path etcdBinary;
    @Option(names = "--base-grpc-port", paramLabel = "PORT", description = "node i of a key-value cluster serves gRPC at PORT+i-1 (default: free ports)", defaultValue = "0")
    int baseGrpcPort;
    @Option(names = "--require-target", description = "fail instead of skipping when the key-value target's binary is missing")
    boolean requireTarget;

    public Optional<Path> etcdBinary() { return Optional.ofNullable(usage.read("--etcd-binary", etcdBinary)); }

    /** 0 for free ports. */
    public int baseGrpcPort() { return usage.read("--base-grpc-port", baseGrpcPort); }

    public boolean requireTarget() { return usage.read("--require-target", requireTarget); }
}
