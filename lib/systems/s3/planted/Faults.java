package systems.s3.planted;

import http.Percent;
import http.Upstream;
import http.Upstream.Answer;
import http.Upstream.Request;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/** Servers that do more than they are asked for, or something else. */
final class Faults {
    private static final Pattern KEY = Pattern.compile("<Key>([^<]*)</Key>");

    private Faults() {}

    static boolean isObject(Request request) {
        return request.path().indexOf('/', 1) > 0;
    }

    static boolean isList(Request request) {
        return request.method().equals("GET") && !isObject(request);
    }

    /** A plus is a blank then, too. */
    static Request alike(Request request) {
        String key = URLDecoder.decode(Percent.plain(request.path()), StandardCharsets.UTF_8);
        return request.at(Percent.path(key.toLowerCase(Locale.ROOT)));
    }

    static Upstream tearing(Upstream server) {
        Queue<Request> torn = new ConcurrentLinkedQueue<>();
        return request -> {
            try {
                for (Request half : torn) {
                    server.ask(half);
                    torn.remove(half);
                }
                return server.ask(request);
            } catch (IOException gone) {
                if (request.method().equals("PUT"))
                    torn.add(request.with(Arrays.copyOf(request.body(), request.body().length / 2)));
                throw gone;
            }
        };
    }

    static Upstream keepingFolders(Upstream server) {
        return request -> {
            boolean deletes = request.method().equals("DELETE");
            if (!isObject(request) || !deletes && !request.method().equals("PUT")) return server.ask(request);
            if (request.path().contains("//")) return Answer.bare(400);
            if (deletes) deleteBelow(server, request);
            Answer answer = server.ask(request);
            String above = request.path().replaceFirst("[^/]+/?$", "");
            if (above.indexOf('/', 1) < above.length() - 1) server.ask(request.instead("PUT", above));
            return answer;
        };
    }

    private static void deleteBelow(Upstream server, Request request) throws IOException {
        String bucket = request.path().substring(0, request.path().indexOf('/', 1) + 1);
        String folder = request.path().replaceFirst("/?$", "/").substring(bucket.length());
        Answer below = server.ask(request.instead("GET", bucket).asking("prefix=" + folder));
        for (String key :
                KEY.matcher(text(below)).results().map(found -> found.group(1)).toList())
            server.ask(request.instead("DELETE", bucket + Percent.path(key)));
    }

    static Upstream doublingKeys(Upstream server) {
        return request -> {
            Answer answer = server.ask(request);
            return isList(request)
                    ? answer.with(text(answer)
                            .replaceAll("(?s)<Contents>.*?</Contents>", "$0$0")
                            .getBytes(StandardCharsets.UTF_8))
                    : answer;
        };
    }

    static Upstream showingUploads(Upstream server) {
        return request -> {
            if (request.method().equals("POST") && request.query().matches("uploads=?"))
                server.ask(request.instead("PUT", request.path()));
            return server.ask(request);
        };
    }

    static Upstream forgettingUploads(Upstream server) {
        Set<String> completed = ConcurrentHashMap.newKeySet();
        return request -> request.method().equals("POST")
                        && request.query().contains("uploadId=")
                        && !completed.add(request.query())
                ? Answer.bare(404)
                : server.ask(request);
    }

    private static String text(Answer answer) {
        return new String(answer.body(), StandardCharsets.UTF_8);
    }
}
