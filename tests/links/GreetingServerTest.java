package links;

import static org.hamcrest.Matchers.hasSize;
import static org.junit.jupiter.api.Assertions.assertEquals;

import cluster.Port;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import toxiproxy.Powerless;

/** Some servers speak before they are asked, as NATS and MySQL do. */
class GreetingServerTest {
    @TempDir
    private Path folder;

    enum AfterGreeting {
        ECHOES,
        CLOSES_WHEN_ASKED,
        CLOSES_AT_ONCE,
        SENDS_HEARTBEATS,
        STAYS_SILENT
    }

    @ParameterizedTest
    @EnumSource
    void itsLinkCanBeDelayed(AfterGreeting behavior) throws IOException {
        delay(behavior, true);
    }

    @ParameterizedTest
    @EnumSource(names = {"ECHOES", "CLOSES_WHEN_ASKED"})
    void aDelayWithoutEffectIsReported(AfterGreeting behavior) throws IOException {
        delay(behavior, false);
    }

    private void delay(AfterGreeting behavior, boolean effective) throws IOException {
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> Unchecked.quietly(() -> serve(server, behavior)));
            var result = TestCase.run(folder, List.of(), c -> {
                Port front = c.closeAtEnd(Port.free());
                front.release();
                Link link =
                        Link.of("1", "2", "peer", front.address(), "127.0.0.1:" + server.getLocalPort(), Question.HTTP);
                Links links = Links.open(c, List.of(link));
                var delayed = links.impair(List.of(link), new Impairment.Delay(500, 0));
                if (!effective) Powerless.toxics(links.server(), link.name());
                c.check("deviations.are-reported", links.deviations(), hasSize(effective ? 0 : 1));
                delayed.release();
            });
            assertEquals(Verdict.PASS, result.verdict(), result.reason());
        }
    }

    private static void serve(ServerSocket server, AfterGreeting behavior) throws IOException {
        while (true) {
            Socket client = server.accept();
            Thread.ofVirtual().start(() -> Unchecked.quietly(() -> greet(client, behavior)));
        }
    }

    private static void greet(Socket client, AfterGreeting behavior) throws IOException, InterruptedException {
        try (client) {
            OutputStream out = client.getOutputStream();
            out.write('!');
            switch (behavior) {
                case ECHOES -> client.getInputStream().transferTo(out);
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
