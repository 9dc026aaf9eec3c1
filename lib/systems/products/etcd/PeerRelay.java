package systems.products.etcd;

import cluster.Port;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.Unchecked;
import links.wire.Wire;

/**
 * Where the peers of one etcd node find it. All of them dial the one address that it advertises, and tell who they are
 * by a header; the relay leads each over the link of that ordered pair
 * (docs/contracts/key-value.md#how-etcd-is-asked). A connection of a peer that is not known yet goes straight to the
 * node, and is closed when the peer becomes known, so that it comes again by its link.
 */
final class PeerRelay implements AutoCloseable {
    private static final Pattern FROM = Pattern.compile("(?i)\r\nX-Server-From: *([0-9a-f]+)");
    private final String straight;
    private final IntFunction<String> linkOf;
    private final Map<String, Integer> known = new ConcurrentHashMap<>();
    /** Connections by the peer's id in hex; empty for what tells none. */
    private final Map<Socket, String> unknown = new ConcurrentHashMap<>();

    private final Wire wire;

    /** @param front where it listens; @param straight the node itself; @param linkOf the address of a peer's link */
    PeerRelay(Port front, String straight, IntFunction<String> linkOf) {
        this.straight = straight;
        this.linkOf = linkOf;
        front.release();
        wire = new Wire("peers-" + front.number(), front.address(), this::dial);
    }

    /** From now on this peer, by etcd's own id in hex, goes by its link. */
    void learn(String hex, int node) {
        if (known.put(hex, node) != null) return;
        unknown.forEach((socket, id) -> {
            if (id.equals(hex)) Unchecked.run(() -> socket.close());
        });
    }

    private Socket dial(Socket peer) throws IOException {
        String head = Wire.head(peer);
        // founders ask each other before any of them answers, and would wait a second for each
        if (known.isEmpty() && head.startsWith("GET /members ")) throw new IOException("there are no members yet");
        Matcher from = FROM.matcher(head);
        String hex = from.find() ? from.group(1) : "";
        unknown.keySet().removeIf(Socket::isClosed);
        if (!known.containsKey(hex)) unknown.put(peer, hex);
        Socket server = Wire.to(known.containsKey(hex) ? linkOf.apply(known.get(hex)) : straight)
                .serverOf(peer);
        server.getOutputStream().write((hex.isEmpty() ? onlyOne(head) : head).getBytes(StandardCharsets.ISO_8859_1));
        return server;
    }

    /** A request that does not tell who asks has its connection to itself: messages could follow it past the links. */
    private static String onlyOne(String head) {
        return head.replaceFirst("\r\n", "\r\nConnection: close\r\n");
    }

    @Override
    public void close() {
        wire.close();
    }
}
