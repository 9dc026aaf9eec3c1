package http;

import java.io.IOException;
import java.net.Proxy;
import java.net.http.HttpHeaders;
import java.time.Duration;
import kit.verdict.RequestOutcome;
import okhttp3.Headers;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Response;
import okhttp3.ResponseBody;
import tls.ClientTls;

/** OkHttp for a case that calls it itself: with its usual behavior, but without a proxy, and with a log. */
public final class OkHttpClients {
    private static final long LOGGED_BYTES = 2048;

    private OkHttpClients() {}

    /** The name is that of the server in messages, such as {@code n1}. */
    public static OkHttpClient of(String name, ClientTls tls, Duration timeout, Listener listener) {
        var builder = new OkHttpClient.Builder()
                .proxy(Proxy.NO_PROXY)
                .readTimeout(timeout)
                .writeTimeout(timeout)
                .addInterceptor(chain -> logged(chain, name, listener));
        if (tls.on()) builder.sslSocketFactory(tls.context().getSocketFactory(), tls.trust());
        return builder.build();
    }

    /** Ends its threads and connections. */
    public static void close(OkHttpClient client) {
        client.dispatcher().executorService().shutdownNow();
        client.connectionPool().evictAll();
    }

    private static Response logged(Interceptor.Chain chain, String name, Listener listener) throws IOException {
        String asked = chain.request().method() + " " + chain.request().url() + " by OkHttp on " + name;
        try {
            Response response = chain.proceed(chain.request());
            long length = response.body().contentLength();
            // a stream may never end, so only a short body of a known length is read ahead
            byte[] body = length > 0 && length <= LOGGED_BYTES
                    ? response.peekBody(length).bytes()
                    : new byte[0];
            var headers = HttpHeaders.of(response.headers().toMultimap(), (_, _) -> true);
            long tookMs = response.receivedResponseAtMillis() - response.sentRequestAtMillis();
            var reply = new Reply(asked, response.code(), headers, body, tookMs);
            Reply told = listener.answered(name, reply);
            return told == reply ? response : tampered(response, told, body.length > 0);
        } catch (IOException e) {
            listener.failed(RequestOutcome.of(e), asked + " -> no answer: " + e);
            throw e;
        }
    }

    /** The response as {@code --tamper} has changed it. A body that was not read ahead stays as it is. */
    private static Response tampered(Response response, Reply told, boolean hasBody) {
        var headers = new Headers.Builder();
        told.headers().map().forEach((name, values) -> values.forEach(it -> headers.addUnsafeNonAscii(name, it)));
        var changed = response.newBuilder().code(told.status()).headers(headers.build());
        if (!hasBody) return changed.build();
        response.close();
        return changed.body(ResponseBody.create(told.body(), response.body().contentType()))
                .build();
    }
}
