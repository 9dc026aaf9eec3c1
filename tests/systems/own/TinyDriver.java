package systems.own;

import driver.KeyValueServer;
import driver.Place;
import driver.Told;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A {@link TinyStore} as a key-value store. */
public class TinyDriver implements KeyValueServer {
    private final TinyNodes nodes;

    private final String plus;
    private final String flaw;

    public TinyDriver(String flaw) {
        this.flaw = flaw;
        nodes = new TinyNodes(flaw);
        plus = flaw.equals("plus-is-space") ? "+" : "%2B";
    }

    @Override
    public List<String> command(Place node, List<Integer> members) {
        return nodes.command(node, members);
    }

    @Override
    public void afterStart(Place node, List<Integer> members) throws IOException {
        nodes.afterStart(node);
    }

    @Override
    public Told tell(Place node) throws IOException {
        if (flaw.equals("tell-is-not-written")) throw new UnsupportedOperationException("tell(): ask the node");
        return nodes.tell(node);
    }

    @Override
    public Client connect(Place node) throws IOException {
        return new Session(nodes.line(node), plus, node.id() == 1 ? "none" : flaw, new AtomicInteger());
    }

    /** @param plus how one is written */
    private record Session(TinyNodes.Line line, String plus, String flaw, AtomicInteger reads) implements Client {
        private String path(String key) {
            return URLEncoder.encode(key, StandardCharsets.UTF_8).replace("%2B", plus);
        }

        @Override
        public void set(String key, String value) throws IOException {
            line.ask("SET " + path(key) + " " + value);
        }

        @Override
        public Optional<String> get(String key) throws IOException, NotTaken {
            if (flaw.equals("followers-refuse")) throw new NotTaken("ask node 1");
            if (flaw.equals("followers-lag") && reads.incrementAndGet() == 1) return Optional.empty();
            return Optional.of(line.ask("GET " + path(key))).filter(said -> !said.equals("-"));
        }

        @Override
        public boolean delete(String key) throws IOException {
            return line.ask("DELETE " + path(key)).equals("OK");
        }

        @Override
        public void close() throws IOException {
            line.close();
        }
    }
}
