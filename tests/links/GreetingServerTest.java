package links;

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertEquals;

import cluster.Port;
import fault.Latency;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Some servers speak before they are asked, as NATS and MySQL do. */
class GreetingServerTest {
    @Test
    void itsLinkCanBeDelayed(@TempDir Path folder) throws IOException {
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> Unchecked.quietly(() -> serve(server)));
            var result = TestCase.run(folder, List.of(), c -> {
                Port front = c.closeAtEnd(Port.free());
                front.release();
                Link link =
                        Link.of("1", "2", "peer", front.address(), "127.0.0.1:" + server.getLocalPort(), Question.HTTP);
                Links links = Links.open(c, List.of(link));
                try (var _ = Latency.oneWay(links, "1", "2", 1000, 0).in(c)) {
                    c.check("links.are-as-asked", links.deviations(), is(empty()));
                }
            });
            assertEquals(Verdict.PASS, result.verdict(), result.reason());
        }
    }

    private static void serve(ServerSocket server) throws IOException {
        while (true) {
            Socket client = server.accept();
            Thread.ofVirtual().start(() -> Unchecked.quietly(() -> greet(client)));
        }
    }

    private static void greet(Socket client) throws IOException {
        try (client) {
            client.getOutputStream().write('!');
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }
}
