package systems.service;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import kit.os.Sockets;

/**
 * The server that a new case begins with, until its author names another one: locks by HTTP, which node 1 keeps.
 * {@code PUT /NAME?OWNER} takes one and {@code DELETE} releases it: 200 done, 409 not so, 503 without node 1.
 */
public final class LockServer {
    private static final int STATUS_AT = "HTTP/1.1 ".length();
    private static final Map<String, String> HOLDERS = new ConcurrentHashMap<>();

    private LockServer() {}

    /** @param args where it listens, and where node 1 does */
    public static void main(String[] args) throws IOException {
        HttpServer server = HttpServer.create(Sockets.address(args[0]), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", asked -> {
            asked.sendResponseHeaders(args[0].equals(args[1]) ? kept(asked) : passedOn(asked, args[1]), -1);
            asked.close();
        });
        server.start();
    }

    private static int kept(HttpExchange asked) {
        String lock = asked.getRequestURI().getPath();
        String owner = asked.getRequestURI().getQuery();
        boolean done = switch (asked.getRequestMethod()) {
            case "PUT" -> HOLDERS.putIfAbsent(lock, owner) == null;
            case "DELETE" -> HOLDERS.remove(lock, owner);
            default -> true;
        };
        return done ? 200 : 409;
    }

    private static int passedOn(HttpExchange asked, String keeper) {
        try (var socket = Sockets.connect(keeper, 0)) {
            String request = asked.getRequestMethod() + " " + asked.getRequestURI() + " HTTP/1.0\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            byte[] status = socket.getInputStream().readNBytes(STATUS_AT + 3);
            return Integer.parseInt(new String(status, StandardCharsets.US_ASCII).substring(STATUS_AT));
        } catch (IOException | RuntimeException e) {
            return 503;
        }
    }
}
