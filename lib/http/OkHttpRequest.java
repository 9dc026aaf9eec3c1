package http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kit.Patience;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * One request by okhttp, and its answer. Above the wire, okhttp adds headers, unpacks, follows and asks again, which
 * would hide from a case what was asked and said. So its additions are left out, the answer is taken where it comes in,
 * and the upper half of okhttp is told of an empty 200.
 */
final class OkHttpRequest {
    private static final Set<String> ACTED_UPON = Set.of("connection", "expect", "transfer-encoding");
    private static final int KEPT_CONNECTIONS = 100;
    private Request request;
    private volatile ClientSocket socket;
    private Answer answer;
    /** Whether the server closed a kept connection just when it was asked for what can be asked again without harm. */
    private boolean unheard;

    private OkHttpRequest() {}

    /** TLS is the socket's own affair: for okhttp, all is plain text. */
    static OkHttpClient client(Connections sockets) {
        return new OkHttpClient.Builder()
                .socketFactory(sockets)
                .proxy(Proxy.NO_PROXY)
                .fastFallback(false)
                .retryOnConnectionFailure(false)
                .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                .connectionPool(new ConnectionPool(KEPT_CONNECTIONS, 1, TimeUnit.MINUTES))
                .connectTimeout(Duration.ofMillis(ClientSocket.CONNECT_LIMIT_MS))
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .addNetworkInterceptor(
                        chain -> chain.call().request().tag(OkHttpRequest.class).hear(chain))
                .build();
    }

    /** The same request; empty where okhttp would refuse it, change it or act upon it. */
    static Optional<OkHttpRequest> like(RawRequest raw, InetSocketAddress to) {
        String host = to.getHostString().contains(":") ? "[" + to.getHostString() + "]" : to.getHostString();
        HttpUrl url = HttpUrl.parse("http://" + host + ":" + to.getPort() + raw.path());
        if (url == null) return Optional.empty();
        try {
            var headers = new Headers.Builder();
            List<String> given = raw.headers();
            for (int i = 0; i < given.size(); i += 2) headers.addUnsafeNonAscii(given.get(i), given.get(i + 1));
            RequestBody body = raw.body() == null ? null : RequestBody.create(raw.body());
            var like = new OkHttpRequest();
            like.request = new Request.Builder()
                    .url(url)
                    .method(raw.method(), body)
                    .headers(headers.build())
                    .tag(OkHttpRequest.class, like)
                    .build();
            String path = url.encodedPath() + (url.encodedQuery() == null ? "" : "?" + url.encodedQuery());
            boolean same =
                    path.equals(raw.path()) && lines(like.request.headers()).equals(given);
            boolean plain = ACTED_UPON.stream().allMatch(name -> like.request.header(name) == null);
            return same && plain ? Optional.of(like) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static List<String> lines(Headers headers) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < headers.size(); i++) lines.addAll(List.of(headers.name(i), headers.value(i)));
        return lines;
    }

    Answer send(OkHttpClient client, Patience patience) throws IOException {
        for (; ; unheard = false) { // an attempt that gets no connection is the last one
            Call call = client.newCall(request);
            var alarm = patience.whenOver(() -> giveUp(call));
            try {
                call.execute().close();
                return answer;
            } catch (IOException e) {
                if (!unheard || call.isCanceled()) throw reason(e, call.isCanceled());
            } finally {
                alarm.cancel(false);
            }
        }
    }

    /** A server may refuse a large body and stop reading it. okhttp reads that answer only once its write fails. */
    private void giveUp(Call call) {
        if (socket != null && socket.stopSendingIfAnswered())
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(call::cancel);
        else call.cancel();
    }

    /** Without the sentence that okhttp puts before it. */
    private IOException reason(IOException e, boolean late) {
        String missing = socket == null ? ClientSocket.NO_CONNECTION : socket.missing();
        if (late || e instanceof InterruptedIOException) return new SocketTimeoutException(missing);
        if (e.getCause() instanceof EOFException) return new EOFException("the server closed the connection");
        if (!(e.getCause() instanceof ConnectException refused)) return e;
        // callers take a ConnectException for "not sent", but an earlier attempt was sent
        return socket == null ? refused : new EOFException("the server closed the connection; " + refused.getMessage());
    }

    private Response hear(Interceptor.Chain chain) throws IOException {
        socket = (ClientSocket) chain.connection().socket();
        unheard = socket.hasHeard() && ConnectionReuse.mayRetry(request.method());
        try (Response response = chain.proceed(request)) {
            int status = response.code();
            if (!socket.hasHeard()) {
                socket.close(); // or the next request would hear the answer to this one
                throw new ProtocolException("the server said this before it was asked: " + status);
            }
            long length = response.body().contentLength();
            boolean bare = status == 304; // okhttp would wait for a body if it names a length, and none comes
            if (bare && length != 0) socket.close();
            List<String> headers = lines(response.headers()).stream()
                    .map(OkHttpRequest::bytewise)
                    .toList();
            byte[] body = bare ? new byte[0] : Answer.body(response.body().source(), length);
            answer = new Answer(status, Answer.headers(headers), body);
            return new Response.Builder()
                    .request(request)
                    .protocol(response.protocol())
                    .code(200)
                    .message("")
                    .build();
        } finally {
            unheard &= !socket.hasHeard();
        }
    }

    /** okhttp takes headers for UTF-8; a case sees each byte as one character. */
    private static String bytewise(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
