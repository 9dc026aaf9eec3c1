package kit.os;

import java.io.File;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.text.Json;

/**
 * Lets a JVM inside {@link Namespaces} download libraries: the JVM that started it runs the command. They talk by a
 * Unix socket in a folder that only the user can enter.
 */
public final class OuterCommands {
    private static final String SOCKET = "CASEBOOK_OUTER_SOCKET";

    private record Request(List<String> command, String folder, String output, String errors, long limitMs) {}

    private OuterCommands() {}

    /** Starts the inner JVM, and runs its commands until it ends. */
    static Process serve(ProcessBuilder inner) throws IOException {
        Path folder =
                Lifeline.get().newFolder(Path.of("/tmp"), "casebook-outer-"); // the path of a socket must be short
        Path socket = folder.resolve("socket");
        var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        inner.environment().put(SOCKET, socket.toString());
        Process process = inner.start();
        Thread.startVirtualThread(() -> {
            while (server.isOpen()) Unchecked.quietly(() -> answer(server.accept()));
        });
        process.onExit().thenRun(() -> {
            Unchecked.quietly(server::close);
            Leftovers.deleteTree(folder);
        });
        return process;
    }

    private static void answer(SocketChannel client) throws IOException {
        try (client) {
            Request request =
                    Json.MAPPER.readValue(Channels.newInputStream(client).readAllBytes(), Request.class);
            var tool = ChildProcess.of(request.command)
                    .directory(new File(request.folder))
                    .redirectOutput(new File(request.output))
                    .redirectError(new File(request.errors));
            OptionalInt exitCode = BoundedRun.of(tool, Duration.ofMillis(request.limitMs));
            if (exitCode.isPresent()) Channels.newOutputStream(client).write(exitCode.getAsInt());
        }
    }

    /** As {@link BoundedRun#of}, on the machine's own network. The tool has a folder, and writes to two files. */
    public static OptionalInt run(ProcessBuilder tool, Duration limit) throws IOException {
        if (System.getenv(SOCKET) == null) return BoundedRun.of(tool, limit);
        var request = new Request(
                tool.command(),
                tool.directory().getAbsolutePath(),
                tool.redirectOutput().file().getAbsolutePath(),
                tool.redirectError().file().getAbsolutePath(),
                limit.toMillis());
        try (var outer = SocketChannel.open(UnixDomainSocketAddress.of(System.getenv(SOCKET)))) {
            Channels.newOutputStream(outer).write(Json.MAPPER.writeValueAsBytes(request));
            outer.shutdownOutput();
            int exitCode = Channels.newInputStream(outer).read();
            return exitCode < 0 ? OptionalInt.empty() : OptionalInt.of(exitCode);
        }
    }
}
