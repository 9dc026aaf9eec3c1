package http;

import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Builds gRPC channels that print nothing on the console of a case. */
public final class GrpcChannels {
    /** Referenced, because the level would be collected with the logger. */
    private static final Logger LIBRARY = Logger.getLogger("io.grpc");

    static {
        LIBRARY.setLevel(Level.WARNING);
        System.setProperty("io.grpc.netty.shaded.io.netty.noUnsafe", "true"); // newer JDKs warn otherwise
    }

    private GrpcChannels() {}

    public static NettyChannelBuilder to(String address) {
        return NettyChannelBuilder.forTarget("dns:///" + address).proxyDetector(_ -> null);
    }
}
