package systems.products.etcd;

import com.google.protobuf.UnknownFieldSet;
import driver.NotTaken;
import http.GrpcChannels;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.ConnectException;
import kit.Unchecked;
import systems.protobuf.Proto;

/** One gRPC connection to a node, which clients can share. It never retries a call. */
record EtcdChannel(ManagedChannel channel) implements AutoCloseable {
    private static final MethodDescriptor.Marshaller<Proto> MARSHALLER = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(Proto message) {
            return new ByteArrayInputStream(message.fields().toByteArray());
        }

        @Override
        public Proto parse(InputStream in) {
            return new Proto(Unchecked.get(() -> UnknownFieldSet.parseFrom(in)));
        }
    };

    static EtcdChannel to(String address) {
        return open(GrpcChannels.to(address));
    }

    /** The server can send only so many bytes that were not read. */
    static EtcdChannel withWindow(String address, int bytes) {
        return open(GrpcChannels.to(address).flowControlWindow(bytes));
    }

    private static EtcdChannel open(ManagedChannelBuilder<?> builder) {
        return new EtcdChannel(builder.usePlaintext()
                .disableRetry()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build());
    }

    /** The name is that of rpc.proto, such as {@code KV/Put}. */
    static MethodDescriptor<Proto, Proto> method(String name, MethodDescriptor.MethodType type) {
        return MethodDescriptor.newBuilder(MARSHALLER, MARSHALLER)
                .setFullMethodName("etcdserverpb." + name)
                .setType(type)
                .build();
    }

    /** An interrupt cancels the call. */
    Proto call(String name, Proto.Builder request) throws NotTaken {
        try {
            return ClientCalls.blockingUnaryCall(
                    channel, method(name, MethodDescriptor.MethodType.UNARY), CallOptions.DEFAULT, request.build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) channel.resetConnectBackoff();
            if (e.getCause() instanceof ConnectException refused) throw new NotTaken(refused.getMessage());
            throw e;
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
