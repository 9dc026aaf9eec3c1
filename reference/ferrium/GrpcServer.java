package ferrium;

import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Serves gRPC on a port that is bound already. */
final class GrpcServer {
    private static final String NETTY = "io.grpc.netty.shaded.io.netty.";

    private final Server server;

    /** @param tls null for plain text */
    GrpcServer(ServerSocketChannel bound, Tls tls, int maxBytes, Map<String, Map<String, GrpcDoor.Method>> services)
            throws IOException {
        Logger.getLogger("").setLevel(Level.SEVERE);
        // Netty would unpack a native library and set up the flight recorder, and neither is used
        System.setProperty(NETTY + "transport.noNative", "true");
        System.setProperty(NETTY + "jfr.enabled", "false");
        var loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        var builder = NettyServerBuilder.forAddress(bound.getLocalAddress())
                .channelFactory(() -> new NioServerSocketChannel(bound) {
                    @Override
                    protected void doBind(SocketAddress address) {}
                })
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .maxInboundMessageSize(maxBytes)
                .executor(Executors.newVirtualThreadPerTaskExecutor());
        if (tls != null) builder.sslContext(tls.grpcServer());
        services.forEach((name, methods) -> builder.addService(definition(name, methods)));
        server = builder.build().start();
    }

    private static ServerServiceDefinition definition(String service, Map<String, GrpcDoor.Method> methods) {
        var definition = ServerServiceDefinition.builder(service);
        methods.forEach((name, method) -> definition.addMethod(
                MethodDescriptor.<GrpcMessage, GrpcMessage>newBuilder()
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName(MethodDescriptor.generateFullMethodName(service, name))
                        .setRequestMarshaller(GrpcMessage.marshaller(method.request()))
                        .setResponseMarshaller(GrpcMessage.marshaller(method.response()))
                        .build(),
                ServerCalls.asyncUnaryCall((request, answer) -> answer(method.action(), request, answer))));
        return definition.build();
    }

    private static void answer(
            UnaryOperator<GrpcMessage> action, GrpcMessage request, StreamObserver<GrpcMessage> answer) {
        GrpcMessage response;
        try {
            response = action.apply(request);
        } catch (BadRequest e) {
            answer.onError(
                    Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
            return;
        } catch (RuntimeException e) {
            Log.warn("grpc: " + e);
            answer.onError(Status.INTERNAL.withDescription(e.toString()).asRuntimeException());
            return;
        }
        answer.onNext(response);
        answer.onCompleted();
    }

    void close() {
        server.shutdownNow();
    }
}
