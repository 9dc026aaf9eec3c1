package simulation.runtimes;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;

/** A sound server on Netty, in Java 17. {@code RuntimesTest} describes its protocol. */
public final class NettyServer extends SimpleChannelInboundHandler<HttpRequest> {
    public static void main(String[] args) throws IOException, InterruptedException {
        if (args[0].equals("serve")) {
            serve(Integer.parseInt(args[1]));
            return;
        }
        for (String value : Arrays.copyOfRange(args, 1, args.length)) {
            save(value);
            System.out.println(value);
        }
    }

    private static void serve(int port) throws InterruptedException {
        new ServerBootstrap()
                .group(new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory()))
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new HttpServerCodec(), new NettyServer());
                    }
                })
                .bind("127.0.0.1", port)
                .sync();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpRequest request) throws IOException {
        var body = new ByteArrayOutputStream();
        if (request.method().equals(HttpMethod.GET)) load(body);
        else save(request.uri().substring(1));
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.wrappedBuffer(body.toByteArray()));
        HttpUtil.setContentLength(response, body.size());
        context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    private static void load(ByteArrayOutputStream body) throws IOException {
        try (var files = Files.newDirectoryStream(Path.of("."), "c*")) {
            for (Path file : files) Files.copy(file, body);
        }
    }

    private static void save(String value) throws IOException {
        try (var draft = new FileOutputStream("." + value)) {
            draft.write((value + "\n").getBytes(StandardCharsets.UTF_8));
            draft.getFD().sync(); // syncs the value
        }
        Files.move(Path.of("." + value), Path.of(value), StandardCopyOption.ATOMIC_MOVE);
        try (var folder = FileChannel.open(Path.of("."))) {
            folder.force(true);
        }
    }
}
