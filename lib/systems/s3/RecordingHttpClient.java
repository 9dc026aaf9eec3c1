package systems.s3;

import http.Listener;
import http.Reply;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.verdict.RequestOutcome;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpFullResponse;

/** The HTTP client below an SDK. Every exchange is told to a listener, whose answer the SDK gets, and is kept for whoever judges the call. */
record RecordingHttpClient(String name, SdkHttpClient http, Listener listener, ThreadLocal<List<Reply>> replies)
        implements SdkHttpClient {
    /** The limit on kept replies, which pile up if a case calls the SDK directly. It exceeds one call's attempts. */
    private static final int MOST_KEPT = 1000;

    /** Replies are kept by thread: an SDK call sends from the thread that makes it. */
    RecordingHttpClient(String name, SdkHttpClient http, Listener listener) {
        this(name, http, listener, ThreadLocal.withInitial(ArrayList::new));
    }

    /** What this thread was answered since the last look. */
    List<Reply> take() {
        List<Reply> taken = List.copyOf(replies.get());
        replies.remove();
        return taken;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        List<String> headers = new ArrayList<>();
        request.httpRequest()
                .headers()
                .forEach((header, values) -> headers.addAll(List.of(header, String.join(", ", values))));
        String asked = request.httpRequest().method() + " "
                + request.httpRequest().getUri() + Reply.deciding(headers) + " by the SDK on " + name;
        ExecutableHttpRequest real = http.prepareRequest(request);
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return heard(asked, real);
            }

            @Override
            public void abort() {
                real.abort();
            }
        };
    }

    private HttpExecuteResponse heard(String asked, ExecutableHttpRequest real) throws IOException {
        long start = System.nanoTime();
        try {
            HttpExecuteResponse response = real.call();
            byte[] body = response.responseBody().isEmpty()
                    ? new byte[0]
                    : whole(response.responseBody().get());
            var told = listener.answered(
                    name,
                    new Reply(
                            asked,
                            response.httpResponse().statusCode(),
                            headers(response.httpResponse().headers()),
                            body,
                            (System.nanoTime() - start) / 1_000_000));
            List<Reply> said = replies.get();
            if (!said.isEmpty() && S3Bucket.isPutOff(said.getLast())) said.removeLast();
            said.add(told);
            if (said.size() > MOST_KEPT) said.removeFirst();
            return passedOn(told, response.responseBody().isPresent());
        } catch (IOException e) {
            listener.failed(RequestOutcome.of(e), asked + " -> no answer: " + e);
            throw e;
        }
    }

    private static byte[] whole(AbortableInputStream body) throws IOException {
        try (body) {
            return body.readAllBytes();
        }
    }

    /** Without the status line, which {@code HttpURLConnection} lists as a header without a name. */
    private static HttpHeaders headers(Map<String, List<String>> sent) {
        var named = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        sent.forEach((header, values) -> {
            if (header != null) named.put(header, values);
        });
        return HttpHeaders.of(named, (header, value) -> true);
    }

    /** @param hasBody where there is none, the SDK must not look for one: it would unpack it */
    private static HttpExecuteResponse passedOn(Reply told, boolean hasBody) {
        var passed = HttpExecuteResponse.builder()
                .response(SdkHttpFullResponse.builder()
                        .statusCode(told.status())
                        .headers(told.headers().map())
                        .build());
        if (hasBody) passed.responseBody(AbortableInputStream.create(new ByteArrayInputStream(told.body())));
        return passed.build();
    }

    @Override
    public String clientName() {
        return http.clientName();
    }

    @Override
    public void close() {
        http.close();
    }
}
