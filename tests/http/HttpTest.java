package http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import cluster.Port;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client against a server that says, byte for byte, what the test wants. */
class HttpTest extends ByteServer {

    private static String why(Http by) { return why(by.get("/x")); }

    private static String why(Http.Request request) { return assertThrows(NoAnswer.class, request::send).getMessage(); }

    @Test void sendsPathsHeadersAndBodiesAsTheyAre() {
        client.reusing(ConnectionReuse.ALWAYS);
        answers(OK, OK, OK);
        client.get("/a/../b%2F//c?x=%zz").header("if-match", "\"e\"").send();
        client.put("/p", "body".getBytes()).send();
        client.request("POST", "/none").send();
        String host = "host: 127.0.0.1:" + server.getLocalPort() + "\r\n";
        assertThat(asked, contains("GET /a/../b%2F//c?x=%zz HTTP/1.1\r\n" + host + "if-match: \"e\"\r\n\r\n",
            "PUT /p HTTP/1.1\r\n" + host + "content-length: 4\r\n\r\nbody", "POST /none HTTP/1.1\r\n" + host + "content-length: 0\r\n\r\n"));
        assertThat("one connection for what okhttp would change, one for all else", connections.get(), is(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readsEveryFraming(boolean raw) {
        answers("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nX: a\r\nx: b\r\n\r\n"
            + "3;q=1\r\nabc\r\nA\r\n0123456789\r\n0\r\ntrailer: t\r\n\r\n");
        Reply chunked = sent(client.get("/1"), raw);
        assertThat(chunked.text(), is("abc0123456789"));
        assertThat(chunked.headers().allValues("X"), contains("a", "b"));
        answers("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 204 No Content\r\netag: \"e\"\r\n\r\n");
        assertThat(sent(client.get("/2"), raw).etag(), is("e"));
        answers("HTTP/1.1 304 Not Modified\r\ncontent-length: 10\r\n\r\n");
        assertThat(sent(client.get("/3"), raw).status(), is(304));
        answers("HTTP/1.1 200\r\ncontent-length: 10\r\n\r\n");
        assertThat("a HEAD has no body", sent(client.head("/4"), raw).body().length, is(0));
        answers("HTTP/1.0 200 OK\r\n\r\nuntil the end");
        assertThat(sent(client.get("/5"), raw).text(), is("until the end"));
    }

    private static Reply sent(Http.Request request, boolean raw) { return (raw ? request.raw() : request).send(); }

    @Test void aConnectionThatTheServerClosedIsNotUsedAgain() throws Exception {
        answers(OK);
        for (int i = 0; i < 3; i++) {
            assertThat(client.put("/x", new byte[1]).send().text(), is("ok"));
            Thread.sleep(50); // the close arrives
        }
        assertThat(connections.get(), is(3));
    }

    /** The server closes when it sees the second request: nobody can know whether it was carried out. */
    @Test void onlyAReadIsSentAgain() {
        script = (socket, in) -> {
            asked.add(request(in));
            socket.getOutputStream().write(OK.getBytes());
            request(in);
        };
        client.get("/1").send();
        assertThat(client.get("/2").send().text(), is("ok"));
        client.reusing(ConnectionReuse.ALWAYS);
        assertThat(assertThrows(NoAnswer.class, () -> client.put("/3", new byte[1]).send()).getMessage(), containsString("the server closed the connection"));
        assertThat(connections.get(), is(2));
    }

    @Test void aServerThatClosesKeptConnectionsCostsNoWrite() {
        script = (socket, in) -> {
            asked.add(request(in));
            socket.getOutputStream().write(OK.getBytes());
            request(in);
        };
        client.get("/").send();
        for (int i = 0; i < 3; i++) assertThat(client.post("/", new byte[1]).send().status(), is(200));
        assertThat(asked, hasSize(4));
    }

    @Test void onlyWhoSaysSoRepeats() {
        client.reusing(ConnectionReuse.ALWAYS);
        String later = OK.replace("200", "503");
        answers(later, later, OK);
        assertThat(client.put("/1", new byte[1]).send().status(), is(503));
        assertThat(client.repeating(reply -> reply.status() == 503).put("/2", new byte[1]).send().status(), is(200));
        assertThat(asked, hasSize(3));
    }

    /** Else a 206 in place of a 304 explains nothing. */
    @Test void anExchangeTellsTheHeadersThatDecideItAndTheTextOfAnError() {
        answers(OK, "HTTP/1.1 500 Oops\r\ncontent-length: 8\r\n\r\nno quota");
        var get = client.get("/x").header("range", "bytes=0-1").header("accept", "*/*").header("If-None-Match", "\"e\"");
        assertThat(get.send().toString(), containsString("/x [range: bytes=0-1, If-None-Match: \"e\"] on "));
        assertThat(client.get("/x").send(), hasToString(endsWith("/x on n1 -> 500 no quota")));
    }

    @Test void whatIsNoAnswerIsSaid() {
        answers("HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\nab");
        assertThat(List.of(why(client), why(client.get("/x").raw())), everyItem(containsString("the body ends after 2 of 5 bytes")));
        answers("SSH-2.0-x\r\n");
        assertThat(List.of(why(client), why(client.get("/x").raw())), everyItem(containsString("status line: SSH-2.0-x")));
        answers("HTTP/1.1 200 OK\r\nnonsense\r\n\r\n");
        assertThat(List.of(why(client), why(client.get("/x").raw())), everyItem(containsString("no HTTP header: nonsense")));
        answers("");
        assertThat(List.of(why(client), why(client.get("/x").raw())), everyItem(containsString("the server closed the connection")));
    }

    /** okhttp bears these, and waits or reads on. */
    @Test void theRawClientIsStrict() {
        answers("HTTP/1.1 200 OK\r\ncontent-length: -1\r\n\r\n");
        assertThat(why(client.get("/x").raw()), containsString("no length: -1"));
        answers("HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n2\r\nabc\r\n0\r\n\r\n");
        assertThat(why(client.get("/x").raw()), containsString("a chunk is longer than its size"));
    }

    @Test void nobodyThere() {
        try (var held = Port.free(); var other = new Http("n2", "http://" + held.address(), Duration.ofSeconds(5), Listener.NONE)) {
            assertThat(why(other), containsString("ConnectException: Connection refused: /" + held.address()));
        }
    }

    /** Bytes that trickle in do not prolong the time for the whole answer. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDeadlineIsForTheWholeAnswer(boolean raw) {
        script = (socket, in) -> {
            request(in);
            socket.getOutputStream().write("HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\n".getBytes());
            for (int i = 0; i < 100; i++) {
                socket.getOutputStream().write('x');
                Thread.sleep(50);
            }
        };
        long startNanos = System.nanoTime();
        Http.Request request = client.get("/x").within(Duration.ofMillis(300));
        assertThat(why(raw ? request.raw() : request), containsString("no whole answer within "));
        assertThat((System.nanoTime() - startNanos) / 1_000_000, greaterThanOrEqualTo(300L)); // a late deadline gets the answer
    }

    /** Such as that of a server that refuses a body by its length, and neither reads it nor closes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hearsAnAnswerWhileItStillSends(boolean raw) {
        script = (socket, in) -> {
            while (in.read() != '\n') continue;
            socket.getOutputStream().write("HTTP/1.1 413 Too Large\r\ncontent-length: 0\r\n\r\n".getBytes());
            Thread.sleep(5_000);
        };
        assertThat(sent(client.within(Duration.ofSeconds(2)).put("/x", new byte[32 << 20]), raw).status(), is(413));
    }

    @Test void aResetInMidRequestIsSaid() {
        client.reusing(ConnectionReuse.ALWAYS);
        script = (socket, in) -> {
            request(in);
            socket.getOutputStream().write(OK.getBytes());
            for (int b = 0; b != '\n' && b >= 0; ) b = in.read();
            Thread.sleep(100); // the client fills what there is room for, and waits
            socket.setSoLinger(true, 0);
        };
        assertThat(client.get("/x").send().status(), is(200));
        assertThat(assertThrows(NoAnswer.class, () -> client.put("/x", new byte[32 << 20]).send()).getMessage(), containsString("reset"));
    }

    @Test void aServerThatTakesNothingIsGivenUp() {
        script = (socket, in) -> Thread.sleep(5_000);
        assertThat(assertThrows(NoAnswer.class, () -> client.within(Duration.ofMillis(300)).put("/x", new byte[32 << 20]).send()).getMessage(), containsString("the request was not taken within "));
    }

    @Test void anInterruptAndACloseEndAWait() throws Exception {
        var arrived = new CountDownLatch(2);
        script = (socket, in) -> {
            request(in);
            arrived.countDown();
            Thread.sleep(10_000);
        };
        List<String> said = Collections.synchronizedList(new ArrayList<>());
        var other = new Http("n1", "http://127.0.0.1:" + server.getLocalPort(), Duration.ofSeconds(8), Listener.NONE);
        Thread interrupted = Thread.ofPlatform().start(() -> said.add(why(client)));
        Thread closed = Thread.ofPlatform().start(() -> said.add(why(other)));
        arrived.await();
        interrupted.interrupt();
        other.close();
        assertThat(interrupted.join(Duration.ofSeconds(3)) && closed.join(Duration.ofSeconds(3)), is(true));
        assertThat(said.toString(), said, hasItem(containsString("interrupted")));
        assertThat(said, hasSize(2));
    }

    @Test void manyThreadsShareIt() throws Exception {
        script = (socket, in) -> {
            while (true) {
                String path = request(in).split(" ")[1];
                socket.getOutputStream().write(("HTTP/1.1 200 OK\r\ncontent-length: " + path.length() + "\r\n\r\n" + path).getBytes());
            }
        };
        List<String> wrong = Collections.synchronizedList(new ArrayList<>());
        List<Thread> threads = new ArrayList<>();
        for (int t = 0; t < 8; t++) {
            int number = t;
            threads.add(Thread.ofPlatform().start(() -> {
                for (int i = 0; i < 200; i++) {
                    String path = "/" + number + "/" + i;
                    String text = client.get(path).send().text();
                    if (!text.equals(path)) wrong.add(text);
                }
            }));
        }
        for (Thread t : threads) t.join();
        assertThat(wrong, is(empty()));
        assertThat(connections.get(), lessThanOrEqualTo(8));
    }
}
