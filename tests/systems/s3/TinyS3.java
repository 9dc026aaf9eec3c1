package systems.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import kit.Digests;

/** An S3 server of a hundred lines that keeps its objects in memory, asks nobody for a signature, and makes one mistake if it is told to. */
final class TinyS3 implements AutoCloseable {
    /** What it does wrong while others look. */
    enum Mistake {
        NONE,
        CONDITION_IS_CHECKED_FIRST,
        MISSING_WHILE_WRITTEN,
        TORN_WHILE_WRITTEN,
        OLD_ETAG_WHILE_WRITTEN,
        WRITES_COME_LATE
    }

    private static final long WHILE_NANOS = 3_000_000;

    record Stored(byte[] body, String etag) {
        static Stored of(byte[] body) {
            return new Stored(body, "\"" + HexFormat.of().formatHex(Digests.md5(body)) + "\"");
        }
    }

    /** By bucket and key; a bucket is there by its name and a slash. */
    final Map<String, Stored> objects = new ConcurrentSkipListMap<>();

    private final Map<String, Runnable> pending = new ConcurrentHashMap<>();
    private final Mistake mistake;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    TinyS3(Mistake mistake) throws IOException {
        this.mistake = mistake;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                serve(exchange);
            }
        });
        server.setExecutor(threads);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void put(String path, String body) {
        objects.put(path, Stored.of(body.getBytes(UTF_8)));
    }

    private void serve(HttpExchange exchange) throws IOException {
        byte[] body = plain(exchange);
        String path = exchange.getRequestURI().getPath().substring(1);
        String query = exchange.getRequestURI().getQuery() == null
                ? ""
                : exchange.getRequestURI().getQuery();
        boolean bucket = !path.contains("/") || path.endsWith("/") && path.indexOf('/') == path.length() - 1;
        String name = bucket ? path.replace("/", "") + "/" : path;
        switch (exchange.getRequestMethod()) {
            case "PUT" ->
                send(
                        exchange,
                        write(
                                name,
                                body,
                                exchange.getRequestHeaders().getFirst("if-none-match"),
                                exchange.getRequestHeaders().getFirst("if-match")),
                        Stored.of(body).etag,
                        new byte[0]);
            case "DELETE" -> {
                synchronized (this) { // not between the condition of a write and the write
                    late(name, () -> objects.remove(name));
                }
                send(exchange, 204, "", new byte[0]);
            }
            default -> {
                Stored there = objects.get(name);
                if (bucket) send(exchange, 200, "", list(name, query).getBytes(UTF_8));
                else if (there == null)
                    send(exchange, 404, "", "<Error><Code>NoSuchKey</Code></Error>".getBytes(UTF_8));
                else send(exchange, 200, there.etag, there.body);
            }
        }
    }

    private int write(String name, byte[] body, String ifNone, String ifMatch) {
        if (mistake == Mistake.CONDITION_IS_CHECKED_FIRST) {
            boolean holds = holds(name, ifNone, ifMatch);
            LockSupport.parkNanos(WHILE_NANOS);
            if (holds) objects.put(name, Stored.of(body));
            return holds ? 200 : 412;
        }
        synchronized (this) {
            if (!holds(name, ifNone, ifMatch)) return 412;
            Stored before = objects.get(name);
            if (before != null && mistake == Mistake.MISSING_WHILE_WRITTEN) meanwhile(() -> objects.remove(name));
            if (before != null && mistake == Mistake.OLD_ETAG_WHILE_WRITTEN)
                meanwhile(() -> objects.put(name, new Stored(body, before.etag)));
            if (before != null && mistake == Mistake.TORN_WHILE_WRITTEN)
                meanwhile(() -> objects.put(name, Stored.of(half(before.body, body))));
            late(name, () -> objects.put(name, Stored.of(body)));
            return 200;
        }
    }

    private boolean holds(String name, String ifNone, String ifMatch) {
        Stored there = objects.get(name);
        return (ifNone == null || there == null) && (ifMatch == null || there != null && there.etag.equals(ifMatch));
    }

    private static void meanwhile(Runnable wrong) {
        wrong.run();
        LockSupport.parkNanos(WHILE_NANOS);
    }

    /** A write that comes late shows when the next one of the same key arrives; so no clock decides what clients see. */
    private void late(String name, Runnable write) {
        Runnable due = mistake == Mistake.WRITES_COME_LATE && !name.endsWith("/") ? pending.put(name, write) : write;
        if (due != null) due.run();
    }

    private static byte[] half(byte[] before, byte[] after) {
        byte[] both = after.clone();
        System.arraycopy(before, 0, both, 0, Math.min(before.length, both.length) / 2);
        return both;
    }

    private String list(String bucket, String query) {
        if (query.contains("uploads") || query.contains("versions")) return "<List/>";
        String begin = bucket
                + Arrays.stream(query.split("&"))
                        .filter(w -> w.startsWith("prefix="))
                        .map(w -> w.substring(7))
                        .findFirst()
                        .orElse("");
        return "<?xml version=\"1.0\"?><ListBucketResult><IsTruncated>false</IsTruncated>"
                + objects.keySet().stream()
                        .filter(k -> k.startsWith(begin) && !k.equals(bucket))
                        .map(k -> "<Contents><Key>" + k.substring(bucket.length()) + "</Key><Size>1</Size></Contents>")
                        .collect(Collectors.joining())
                + "</ListBucketResult>";
    }

    /** Without the frames of an SDK. */
    private static byte[] plain(HttpExchange exchange) throws IOException {
        byte[] sent = exchange.getRequestBody().readAllBytes();
        if (!String.valueOf(exchange.getRequestHeaders().getFirst("x-amz-content-sha256"))
                .startsWith("STREAMING")) return sent;
        var body = new ByteArrayOutputStream();
        for (int at = 0; ; ) {
            int line = at;
            while (sent[line] != '\n') line++;
            int length = Integer.parseInt(new String(sent, at, line - 1 - at, UTF_8).replaceFirst(";.*", ""), 16);
            if (length == 0) return body.toByteArray();
            body.write(sent, line + 1, length);
            at = line + 1 + length + 2;
        }
    }

    private static void send(HttpExchange exchange, int status, String etag, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("etag", etag);
        boolean bare = exchange.getRequestMethod().equals("HEAD") || body.length == 0;
        exchange.sendResponseHeaders(status, bare ? -1 : body.length);
        if (!bare) exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
