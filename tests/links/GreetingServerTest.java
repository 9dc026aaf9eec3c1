package links;

import static org.hamcrest.Matchers.hasSize;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import cluster.Port;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import toxiproxy.Powerless;

/** Some servers speak before they are asked, as NATS and MySQL do. */
@Tag("long")
class GreetingServerTest {
    @TempDir
    private Path folder;

    enum Behavior {
        ECHOES,
        GREETS_LATE,
        GREETS_IN_TWO_PARTS,
        CLOSES_WHEN_ASKED,
        CLOSES_AT_ONCE,
        SENDS_HEARTBEATS,
        STAYS_SILENT
    }

    @ParameterizedTest
    @EnumSource
    void itsLinkCanBeDelayed(Behavior behavior) throws IOException {
        impair(behavior, new Impairment.Delay(behavior == Behavior.GREETS_LATE ? 1500 : 500, 0), true);
    }

    @ParameterizedTest
    @EnumSource(names = {"ECHOES", "GREETS_IN_TWO_PARTS", "CLOSES_WHEN_ASKED"})
    void aDelayWithoutEffectIsReported(Behavior behavior) throws IOException {
        impair(behavior, new Impairment.Delay(2000, 0), false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void silenceIsVerifiedThoughTheServerHangsUp(boolean effective) throws IOException {
        impair(Behavior.CLOSES_AT_ONCE, new Impairment.Silence(), effective);
    }

    @Test
    void aHeartbeatFromASharedTimerIsNoReaction() throws IOException {
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var timer = Executors.newSingleThreadScheduledExecutor()) {
            Thread.ofVirtual().start(() -> Unchecked.quietly(() -> serveWithSharedTimer(server, timer)));
            String address = "127.0.0.1:" + server.getLocalPort();
            Link link = Link.of("1", "2", "peer", address, address, Question.HTTP);
            assertFalse(GreetingProbe.reactsWithin(link, 0, Duration.ofMillis(500)));
        }
    }

    /** It never replies. The first heartbeat comes just after the first client's question. */
    private static void serveWithSharedTimer(ServerSocket server, ScheduledExecutorService timer) throws IOException {
        List<Socket> clients = new CopyOnWriteArrayList<>();
        Runnable heartbeat = () -> clients.forEach(
                client -> Unchecked.quietly(() -> client.getOutputStream().write('.')));
        while (true) {
            Socket client = server.accept();
            if (clients.isEmpty()) timer.scheduleAtFixedRate(heartbeat, 800, 10_000, TimeUnit.MILLISECONDS);
            clients.add(client);
            Thread.ofVirtual().start(() -> Unchecked.quietly(() -> greet(client, Behavior.STAYS_SILENT)));
        }
    }

    private void impair(Behavior behavior, Impairment impairment, boolean effective) throws IOException {
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> Unchecked.quietly(() -> serve(server, behavior)));
            var result = TestCase.run(folder, List.of(), c -> {
                Port front = c.closeAtEnd(Port.free());
                front.release();
                Link link =
                        Link.of("1", "2", "peer", front.address(), "127.0.0.1:" + server.getLocalPort(), Question.HTTP);
                Links links = Links.open(c, List.of(link));
                var impaired = links.impair(List.of(link), impairment);
                if (!effective) Powerless.toxics(links.server(), link.name());
                c.check("deviations.are-reported", links.deviations(), hasSize(effective ? 0 : 1));
                impaired.release();
            });
            assertEquals(Verdict.PASS, result.verdict(), result.reason());
        }
    }

    private static void serve(ServerSocket server, Behavior behavior) throws IOException {
        while (true) {
            Socket client = server.accept();
            Thread.ofVirtual().start(() -> Unchecked.quietly(() -> greet(client, behavior)));
        }
    }

    private static void greet(Socket client, Behavior behavior) throws IOException, InterruptedException {
        try (client) {
            OutputStream out = client.getOutputStream();
            if (behavior == Behavior.GREETS_LATE) Thread.sleep(1100);
            out.write('!');
            switch (behavior) {
                case GREETS_IN_TWO_PARTS -> {
                    Thread.sleep(100);
                    out.write('!');
                    client.getInputStream().transferTo(out);
                }
                case ECHOES, GREETS_LATE -> client.getInputStream().transferTo(out);
                case CLOSES_WHEN_ASKED -> client.getInputStream().read();
                case CLOSES_AT_ONCE -> {
                    client.shutdownOutput();
                    client.getInputStream().readAllBytes();
                }
                case SENDS_HEARTBEATS -> {
                    while (true) {
                        Thread.sleep(50);
                        out.write('.');
                    }
                }
                case STAYS_SILENT -> client.getInputStream().readAllBytes();
            }
        }
    }
}
