import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Carries lists of strings between a driver and a node whose library has no client protocol. */
final class WordSocket implements Closeable {
    private static final int BACKLOG = 512;

    private final Socket socket;
    private final DataInputStream in;

    WordSocket(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Answers clients until the process ends. */
    static void serve(InetSocketAddress address, UnaryOperator<List<String>> reply) throws IOException {
        try (var listener = new ServerSocket(address.getPort(), BACKLOG, address.getAddress())) {
            while (true) {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> serveClient(client, reply));
            }
        }
    }

    private static void serveClient(Socket client, UnaryOperator<List<String>> reply) {
        try (var socket = new WordSocket(client)) {
            while (true) socket.send(reply.apply(socket.receive()));
        } catch (IOException _) {
            // the client has left
        }
    }

    void send(List<String> words) throws IOException {
        socket.getOutputStream().write(encode(words));
    }

    List<String> receive() throws IOException {
        return read(in);
    }

    /** A count, then each string after its length. */
    static byte[] encode(List<String> words) {
        List<byte[]> encoded = words.stream().map(word -> word.getBytes(UTF_8)).toList();
        int size =
                encoded.stream().mapToInt(word -> Integer.BYTES + word.length).sum();
        ByteBuffer message = ByteBuffer.allocate(Integer.BYTES + size).putInt(words.size());
        encoded.forEach(word -> message.putInt(word.length).put(word));
        return message.array();
    }

    static List<String> decode(byte[] message) {
        try {
            return read(new DataInputStream(new ByteArrayInputStream(message)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot decode " + message.length + " bytes", e);
        }
    }

    private static List<String> read(DataInputStream in) throws IOException {
        List<String> words = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            int length = in.readInt();
            byte[] bytes = in.readNBytes(Math.max(0, length));
            if (bytes.length != length) throw new IOException("the message is incomplete");
            words.add(new String(bytes, UTF_8));
        }
        return words;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
