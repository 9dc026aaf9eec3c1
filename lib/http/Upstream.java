package http;

import com.sun.net.httpserver.Headers;
import java.io.IOException;
import java.util.List;

/** What answers behind a {@link Relay}: its server, or somebody who stands before it and changes what is asked or answered. */
@FunctionalInterface
public interface Upstream {
    Answer ask(Request request) throws IOException;

    /** @param path as it is sent; @param query likewise, empty without one */
    record Request(String method, String path, String query, Headers headers, byte[] body) {
        /** Another one with the same headers, without query and body. */
        public Request instead(String otherMethod, String otherPath) {
            return new Request(otherMethod, otherPath, "", headers, new byte[0]);
        }

        public Request at(String otherPath) {
            return new Request(method, otherPath, query, headers, body);
        }

        String target() {
            return query.isEmpty() ? path : path + "?" + query;
        }

        public Request asking(String otherQuery) {
            return new Request(method, path, otherQuery, headers, body);
        }

        public Request with(byte[] otherBody) {
            return new Request(method, path, query, headers, otherBody);
        }

        /** The same without headers whose names begin so. */
        public Request without(String begin) {
            var others = new Headers(headers);
            others.keySet().removeIf(name -> name.regionMatches(true, 0, begin, 0, begin.length()));
            return new Request(method, path, query, others, body);
        }
    }

    /** @param headers such as {@code ETag: "a"} */
    record Answer(int status, List<String> headers, byte[] body) {
        public static Answer bare(int status) {
            return new Answer(status, List.of(), new byte[0]);
        }

        public Answer with(byte[] otherBody) {
            return new Answer(status, headers, otherBody);
        }
    }
}
