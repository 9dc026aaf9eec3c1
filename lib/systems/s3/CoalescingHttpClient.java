package systems.s3;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * Sends a small body in one write, rather than one for each piece of its chunk framing.
 *
 * <p>A server may refuse a request by its headers, and close the connection. A second write then fails, and
 * {@code HttpURLConnection} never reads the refusal. A body beyond the SDK's copy buffer still needs its retries.
 */
record CoalescingHttpClient(SdkHttpClient http) implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        var coalesced = HttpExecuteRequest.builder().request(request.httpRequest());
        request.contentStreamProvider()
                .ifPresent(body -> coalesced.contentStreamProvider(() -> withFullReads(body.newStream())));
        return http.prepareRequest(coalesced.build());
    }

    private static InputStream withFullReads(InputStream body) {
        return new FilterInputStream(body) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = in.readNBytes(buffer, offset, length);
                return count == 0 && length > 0 ? -1 : count;
            }
        };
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
