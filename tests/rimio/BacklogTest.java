package rimio;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;

import com.sun.net.httpserver.HttpServer;
import http.Http;
import http.Listener;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that cannot keep up drops the requests that their coordinators have given up, and only those. */
class BacklogTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Executor THREADS = Thread::startVirtualThread;

    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private Slots slots;
    private LocalReplica local;

    @BeforeEach
    void occupyTheSlot(@TempDir Path folder) {
        Path incoming = folder.resolve("incoming");
        slots = new Slots(folder.resolve("slots"), incoming, Defects.NONE);
        local = new LocalReplica("n1", slots, new PartFiles(slots.dir(), incoming, Defects.NONE), Defects.NONE);
        SlotDb db = slots.slot(0).db();
        db.read(() -> null);
        var occupied = new CompletableFuture<Void>();
        THREADS.execute(() -> db.read(() -> {
            occupied.complete(null);
            return release.join();
        }));
        occupied.join();
    }

    @AfterEach
    void close() {
        release.complete(null);
        slots.close();
    }

    @Test
    void aPeersRequestIsRefused() throws Exception {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var peers = new PeerApi(local, new Digests(slots, Defects.NONE), 1000);
        server.createContext("/", new Router(null, null, peers, null, Defects.NONE));
        server.setExecutor(THREADS);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        try (var http = new Http("peer", url, LIMIT, Listener.NONE)) {
            var request = http.get("/internal/v1/slots/0/protocol/register?path=a");
            assertThat(request.send().status(), is(503));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void theNodesOwnRequestFailsWhileBackgroundWorkWaits() {
        var background = CompletableFuture.supplyAsync(() -> local.unarchived(0), THREADS);
        var round = Round.ask(List.of(local), replica -> replica.register(0, "a"));
        assertThat("it ends", round.await(LIMIT.toMillis(), it -> it.outstanding() == 0), is(true));
        assertThat(
                round.answers().stream().map(it -> it.failure().getMessage()).toList(),
                contains(endsWith("the slot is overloaded")));
        release.complete(null);
        assertThat(background.join(), is(List.of()));
    }
}
