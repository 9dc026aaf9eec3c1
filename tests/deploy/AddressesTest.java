package deploy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import cluster.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.SetupError;
import links.Link;
import links.Question;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressesTest {
    private static Addresses three(boolean linked) {
        return new Addresses(List.of(1, 2, 3), linked, "a-");
    }

    /** Drawn by chance alone, some nine of these would be the same. */
    @Test
    void thePortsOfANodeDifferAlsoOnTwoAddresses() {
        try (var addresses = new Addresses(List.of(1), true, "")) {
            for (int i = 0; i < 400; i++) {
                addresses.forClients(0);
                addresses.forPeers("p" + i, Question.HTTP, 0);
            }
            assertThat(
                    addresses.boundBy(1).stream().map(Port::number).distinct().count(), is(800L));
        }
    }

    @Test
    void theAddressesOfLinksAreKeptUntilLinksAreThere() {
        try (var addresses = three(true)) {
            int port = addresses.forPeers("raft", Question.HTTP, 0).number(2);
            assertThrows(SetupError.class, () -> Port.fixedOn("127.1.1.2", port));
            var link =
                    new Link("a-l1_2_raft", "1", "2", "raft", "127.1.1.2:" + port, "127.1.2.2:" + port, Question.HTTP);
            assertThat(addresses.between(), allOf(hasItem(link), iterableWithSize(6)));
            Port.fixedOn("127.1.1.2", port).close();
        }
    }

    @Test
    void namesLeadToTheNodesThemselvesUnlessLinksStandInBetween(@TempDir Path folder) throws IOException {
        assertThat(
                Files.readString(three(false).writeHosts(2, folder.resolve("plain"))),
                endsWith("\n127.0.0.1 n1\n127.0.0.1 n2\n127.0.0.1 n3\n"));
        assertThat(
                Files.readString(three(true).writeHosts(2, folder.resolve("linked"))),
                endsWith("\n127.1.2.1 n1\n127.1.2.2 n2\n127.1.2.3 n3\n"));
    }

    @Test
    void portsThatWereAskedForAreTakenOrRefused() {
        int raft = free();
        int clients = free();
        try (var addresses = new Addresses(List.of(4, 7), true, "");
                var second = three(false)) {
            assertThat(addresses.forPeers("raft", Question.HTTP, raft).number(7), is(raft + 1));
            assertThat(addresses.forClients(clients).at(4), is("127.0.0.1:" + clients));
            assertThrows(SetupError.class, () -> second.forClients(clients));
        }
    }

    /** Of which the next one is free, too. */
    private static int free() {
        while (true) {
            try (var first = Port.free();
                    var _ = Port.fixedOn("127.0.0.1", first.number() + 1)) {
                return first.number();
            } catch (SetupError taken) {
                continue;
            }
        }
    }
}
