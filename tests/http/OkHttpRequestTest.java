package http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.CookiePolicy;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import kit.verdict.RequestOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What okhttp does for its users, a case must not have: it sees what the server was asked and said, once. */
class OkHttpRequestTest extends ByteServer {
    private static final List<String> NO_HEADERS = List.of();

    private static boolean ordinary(String method, String rawPath, List<String> headers, byte[] body) {
        return OkHttpRequest.like(new RawRequest(method, rawPath, headers, body), new InetSocketAddress("127.0.0.1", 1))
                .isPresent();
    }

    @Test
    void itCarriesWhatAnOrdinaryClientSends() {
        for (String path : List.of(
                "/",
                "/_/api/v1/blobs/a%20b/%C3%A4%3F",
                "/b//c",
                "/b?list-type=2&prefix=a%2F",
                "/b?uploads",
                "/b/" + Percent.path("x+y*z&=@:!$'(),;~")))
            assertThat(
                    path,
                    ordinary("GET", path, List.of("if-match", "\"e\"", "x-own", "1", "X-OWN", "ä"), null),
                    is(true));
        for (String method : List.of("PUT", "POST", "DELETE", "BREW"))
            assertThat(method, ordinary(method, "/b", NO_HEADERS, new byte[3]), is(true));
        assertThat(ordinary("DELETE", "/b", NO_HEADERS, null) && ordinary("HEAD", "/b", NO_HEADERS, null), is(true));
    }

    @Test
    void whatItWouldChangeOrActUponIsLeftToTheRawClient() {
        for (String path : List.of(
                "/a/../b",
                "/a/./b",
                "/a/%2e%2E/b",
                "/a b",
                "/a\\b",
                "/ä",
                "/a\"b",
                "/a#b",
                "",
                "*",
                "http://other/",
                "/a?b c")) assertThat(path, ordinary("GET", path, NO_HEADERS, null), is(false));
        for (List<String> header : List.of(
                List.of("x", " blanks "),
                List.of("a name", "1"),
                List.of("", "1"),
                List.of("Expect", "100-continue"),
                List.of("connection", "close"),
                List.of("Transfer-Encoding", "chunked")))
            assertThat(header.toString(), ordinary("PUT", "/a", header, new byte[1]), is(false));
        assertThat("a GET with a body", ordinary("GET", "/a", NO_HEADERS, new byte[1]), is(false));
    }

    /** A PUT, which may not be repeated, and a GET, which would be. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "503 Busy\r\nRetry-After: 0",
                "408 Too Slow",
                "307 Elsewhere\r\nLocation: /other",
                "308 Elsewhere\r\nLocation: /other",
                "301 Elsewhere\r\nLocation: /other",
                "302 Elsewhere\r\nLocation: /other",
                "303 Elsewhere\r\nLocation: /other",
                "401 Who\r\nWWW-Authenticate: Basic realm=\"x\"",
                "407 Who\r\nProxy-Authenticate: Basic realm=\"x\"",
                "421 Misdirected"
            })
    void oneAnswerIsAllThereIs(String head) {
        String answer = "HTTP/1.1 " + head + "\r\nx: 1\r\ncontent-length: 3\r\n\r\nwhy";
        answers(answer, answer, OK);
        for (Reply reply :
                List.of(client.get("/a").send(), client.put("/a", new byte[1]).send())) {
            assertThat(
                    reply.status() + " " + reply.header("x") + " " + reply.text(), is(head.substring(0, 3) + " 1 why"));
        }
        assertThat(asked, contains(startsWith("GET /a "), startsWith("PUT /a ")));
    }

    @Test
    void aPackedBodyStaysPacked() {
        String packed = "\u001f\u008b\b\0\0\0\0\0";
        answers("HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: 8\r\n\r\n" + packed);
        Reply reply = client.get("/a").send();
        assertThat(reply.body(), is(packed.getBytes(StandardCharsets.ISO_8859_1)));
        assertThat(reply.header("content-encoding") + " " + reply.header("content-length"), is("gzip 8"));
    }

    @Test
    void nothingIsAddedNorKeptForLater() {
        answers(
                "HTTP/1.1 200 OK\r\n"
                        + "Set-Cookie: a=b\r\n"
                        + "Cache-Control: max-age=100\r\n"
                        + "ETag: \"e\"\r\n"
                        + "content-length: 2\r\n\r\n"
                        + "ok",
                OK);
        String request = "GET /a HTTP/1.1\r\nhost: 127.0.0.1:" + server.getLocalPort() + "\r\n\r\n";
        client.get("/a").send();
        assertThat(client.get("/a").send().header("etag"), is(""));
        assertThat(asked, contains(request, request));
    }

    /** What the JVM has for all its clients: a proxy, cookies, passwords. */
    @Test
    void theSettingsOfTheJvmDoNotCount() {
        var proxy = Map.of("http.proxyHost", "127.0.0.1", "http.proxyPort", "1", "http.nonProxyHosts", "");
        proxy.forEach(System::setProperty);
        CookieHandler.setDefault(new CookieManager(null, CookiePolicy.ACCEPT_ALL));
        Authenticator.setDefault(new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return new PasswordAuthentication("u", "p".toCharArray());
            }
        });
        try {
            answers(
                    "HTTP/1.1 401 Who\r\n"
                            + "Set-Cookie: a=b\r\n"
                            + "WWW-Authenticate: Basic realm=\"x\"\r\n"
                            + "content-length: 0\r\n\r\n",
                    OK);
            assertThat(
                    client.get("/a").send().status() + " "
                            + client.get("/a").send().status(),
                    is("401 200"));
        } finally {
            proxy.keySet().forEach(System::clearProperty);
            CookieHandler.setDefault(null);
            Authenticator.setDefault(null);
        }
        String request = "GET /a HTTP/1.1\r\nhost: 127.0.0.1:" + server.getLocalPort() + "\r\n\r\n";
        assertThat(asked, contains(request, request));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatWasStartedAgainIsAskedOnce(boolean reset) throws Exception {
        script = (socket, in) -> {
            while (true) {
                asked.add(request(in));
                socket.getOutputStream().write(OK.getBytes());
            }
        };
        for (int round = 0; round < 3; round++) {
            assertThat(client.put("/" + round, new byte[1]).send().status(), is(200));
            restart(reset);
            assertThat(client.post("/" + round, new byte[1]).send().status(), is(200));
            restart(reset);
            assertThat(client.get("/" + round).send().status(), is(200));
        }
        assertThat(Set.copyOf(asked), hasSize(9));
        assertThat(asked, hasSize(9));
    }

    /** Headers of HTTP have bytes; a case sees each as one character. What is no UTF-8, the raw client alone can tell. */
    @Test
    void headersArriveAsTheyWereSent() {
        answers("HTTP/1.1 200 OK\r\n"
                + "x-utf: voil\u00c3\u00a0\r\n"
                + "X-More: 1\r\n"
                + "x-more: 1\r\n"
                + "X-More:  2 \r\n"
                + "content-length: 0\r\n\r\n");
        Reply reply = client.get("/a").header("x-own", "ä").header("X-Own", "1").send();
        assertThat(reply.header("x-utf"), is("voil\u00c3\u00a0"));
        assertThat(reply.headers().allValues("x-more"), contains("1", "1", "2"));
        assertThat(asked.getFirst(), containsString("x-own: \u00c3\u00a4\r\nX-Own: 1\r\n"));
        answers("HTTP/1.1 200 OK\r\nx-latin: \u00e4\u00a0\r\ncontent-length: 0\r\n\r\n");
        assertThat(client.get("/a").raw().send().header("x-latin"), is("\u00e4\u00a0"));
    }

    /** Whoever waits for a body that does not come, waits in vain. */
    @Test
    void bodilessAnswersEndWithTheirHeads() {
        client.reusing(ConnectionReuse.ALWAYS);
        String named = "\r\ncontent-length: 10\r\n\r\n";
        answers("HTTP/1.1 304 Not Modified" + named);
        assertThat(client.get("/304").send().header("content-length"), is("10"));
        answers(
                "HTTP/1.1 200 OK" + named,
                "HTTP/1.1 103 Early Hints\r\nlink: </a>\r\n\r\nHTTP/1.1 100 Continue\r\n\r\n" + OK,
                OK);
        assertThat(client.head("/200").send().header("content-length"), is("10"));
        Reply late = client.put("/103", new byte[1]).send();
        assertThat(late.text() + late.header("link"), is("ok"));
        assertThat(client.get("/").send().text(), is("ok"));
        assertThat("one for the 304, one for all else", connections.get(), is(2));
        answers("HTTP/1.1 204 No Content" + named);
        assertThat(client.delete("/204").raw().send().header("content-length"), is("10"));
    }

    /** What comes after an answer is none to the next request: a read is sent again, and a write has no answer. */
    @Test
    void whatWasSaidOutOfTurnAnswersNothing() {
        client.reusing(ConnectionReuse.ALWAYS);
        for (String end :
                List.of("content-length: 2\r\n\r\nok", "transfer-encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n")) {
            answers("HTTP/1.1 200 OK\r\n" + end + "HTTP/1.1 500 Never asked\r\ncontent-length: 0\r\n\r\n", OK);
            for (int i = 0; i < 2; i++) assertThat(client.get("/1").send().text(), is("ok"));
            var refused = assertThrows(
                    NoAnswer.class, () -> client.put("/2", new byte[1]).send());
            assertThat(refused.getMessage(), containsString("the server said this before it was asked: 500"));
            assertThat(
                    client.get("/1").raw().send().text()
                            + client.put("/2", new byte[1]).raw().send().text(),
                    is("okok"));
        }
    }

    /** okhttp waits for nine bytes until the time is over. */
    @Test
    void theRawClientHearsAnAnswerWithTwoLengths() {
        answers("HTTP/1.1 200 OK\r\ncontent-length: 2\r\ncontent-length: 9\r\n\r\nok");
        assertThat(client.get("/1").raw().send().text(), is("ok"));
    }

    /** Each byte comes in time, and the head never ends. */
    @Test
    void theDeadlineIsForTheHeadToo() {
        script = (socket, in) -> {
            request(in);
            for (byte b :
                    "HTTP/1.1 200 OK\r\nx: 01234567890123456789012345678901234567890123456789012345678901234567890123456789"
                            .getBytes()) {
                socket.getOutputStream().write(b);
                Thread.sleep(50);
            }
        };
        var none = assertThrows(
                NoAnswer.class,
                () -> client.get("/a").within(Duration.ofMillis(300)).send());
        assertThat("the deadline, not the server, ended it", RequestOutcome.of(none), is(RequestOutcome.TIMED_OUT));
    }

    /** The strict reader is the measure: what it takes for an answer, okhttp hears as the same. */
    @Test
    void bothClientsTellTheSame() {
        var random = new Random(7);
        List<String> lines = List.of(
                "HTTP/1.1 200 OK",
                "HTTP/1.0 200 OK",
                "HTTP/1.1 304 Not",
                "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 500 Oh",
                "HTTP/1.1 600",
                "HTTP/2 200",
                "ICY 200 OK",
                "HTTP/1.1 2000 OK",
                "");
        List<String> framings = List.of(
                "content-length: 3",
                "content-length: 5",
                "content-length: 0",
                "content-length: 99999999999",
                "transfer-encoding: chunked",
                "transfer-encoding: gzip, chunked",
                "x: none");
        List<String> headers = List.of(
                "connection: close",
                "nonsense",
                ": x",
                "a b: c",
                "x:",
                "X: \u00c3\u00a4",
                "content-encoding: gzip",
                "retry-after: 99999999999",
                "location: ::");
        List<String> bodies = List.of(
                "",
                "abc",
                "abcdefg",
                "3\r\nabc\r\n0\r\n\r\n",
                "3;x\r\nabc\r\n0\r\nt: 1\r\n\r\n",
                "3\r\nabc\r\n",
                "x\r\n",
                "-3\r\nabc\r\n",
                "ffffffffffffffffff\r\n");
        int heard = 0;
        for (int i = 0; i < 600; i++) {
            var answer = new StringBuilder(lines.get(random.nextInt(lines.size())))
                    .append("\r\n")
                    .append(framings.get(random.nextInt(framings.size())))
                    .append("\r\n");
            for (int h = random.nextInt(3); h > 0; h--)
                answer.append(headers.get(random.nextInt(headers.size()))).append("\r\n");
            answer.append(random.nextInt(20) == 0 ? "" : "\r\n").append(bodies.get(random.nextInt(bodies.size())));
            answers(answer.toString());
            String strict = told(client.get("/a").raw());
            String ordinary = told(client.get("/a"));
            heard += strict.startsWith("no ") ? 0 : 1;
            assertThat(answer.toString(), ordinary, strict.startsWith("no ") ? notNullValue(String.class) : is(strict));
        }
        assertThat(heard, greaterThan(100));
    }

    private static String told(Http.Request request) {
        try {
            Reply reply = request.send();
            return reply.status() + " " + reply.headers().map() + " " + reply.text();
        } catch (NoAnswer e) {
            return "no answer: " + e.getMessage();
        }
    }

    /** A case that is over must not be held by its client. */
    @Test
    void itsThreadsEndWithTheJvm() {
        answers(OK);
        client.get("/a").send();
        var its = Thread.getAllStackTraces().keySet().stream()
                .filter(t -> t.getName().matches("(?i).*ok(http|io).*"))
                .toList();
        assertThat(its, both(not(empty())).and(everyItem(hasProperty("daemon", is(true)))));
    }
}
