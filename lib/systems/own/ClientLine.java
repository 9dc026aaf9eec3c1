package systems.own;

import driver.Place;
import fault.Fault;
import fault.Impact;
import fault.Witness;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import links.Outcome;
import links.Probe;
import links.Question;
import links.wire.Effects;
import links.wire.Wire;

/** The wire of one client. It leads to the first node that takes the connection, as a load balancer would. */
final class ClientLine implements AutoCloseable {
    private static final Duration PROBE = Duration.ofMillis(200);
    private static final Duration PROOF = Duration.ofSeconds(5);
    private final OwnNodes nodes;
    private final List<Integer> preferred;
    private final Wire wire;
    private volatile int node;
    private volatile boolean cut;
    private volatile boolean silent;

    ClientLine(String client, OwnNodes nodes, List<Integer> preferred) {
        this.nodes = nodes;
        this.preferred = preferred;
        node = preferred.getFirst();
        wire = new Wire(client, "127.0.0.1:0", this::dial);
    }

    private Socket dial(Socket client) throws IOException {
        var failed = new IOException("no node takes the connection");
        for (int id : cut ? List.<Integer>of() : preferred) {
            try {
                Place place = nodes.place(id);
                var server = new Socket(place.hostOf(nodes.clientPort()), place.portOf(nodes.clientPort())) {
                    /** Silence hides the client's goodbye, too: the server must notice by itself. */
                    @Override
                    public void close() throws IOException {
                        if (!silent) super.close();
                    }
                };
                node = id;
                return server;
            } catch (IOException e) {
                failed.addSuppressed(e);
            }
        }
        throw failed;
    }

    /** The place of the client's node, with this wire as its first port. */
    Place place() {
        return new RedirectedPlace(nodes.place(node), nodes.clientPort(), wire.address());
    }

    Fault cut() {
        return new Broken("client cut", wire, () -> {
            cut = true;
            wire.hangUp();
            String seen = Witness.of(wire + " is cut off", PROOF, this::connections, s -> s.startsWith("0 "));
            return new Witness(seen, this::mend);
        });
    }

    Fault silence() {
        return new Broken("silence", wire, () -> {
            silent = true;
            wire.carry(Effects.silence(0), Effects.silence(0));
            Supplier<String> probe = () -> "" + Probe.of(wire.address(), Question.HTTP, 0, PROBE);
            String seen = Witness.of(wire + " is silent", PROOF, probe, s -> s.startsWith("" + Outcome.SILENT));
            return new Witness("its line " + seen, this::mend);
        });
    }

    private String connections() {
        return wire.connections() + " connections to the server";
    }

    private String mend() {
        cut = false;
        silent = false;
        wire.carry(Effects.NONE, Effects.NONE);
        return Witness.of(
                wire + " can connect",
                PROOF,
                () -> {
                    long before = wire.bytesOfClients();
                    Probe.of(wire.address(), Question.HTTP, 0, PROBE);
                    return wire.bytesOfClients() - before + " bytes went to the server";
                },
                s -> !s.startsWith("0 "));
    }

    private record Broken(String name, Wire line, Supplier<Witness> injection) implements Fault {
        @Override
        public String target() {
            return line.toString();
        }

        @Override
        public Impact watch() {
            boolean used = line.accepted() > 0;
            return () -> Optional.of("the client never connected to the address that connect() was given. Use only"
                            + " that one, and turn off the library's server discovery")
                    .filter(_ -> !used);
        }

        @Override
        public Witness inject() {
            return injection.get();
        }

        @Override
        public boolean mendedAtEnd() {
            return false;
        }

        @Override
        public String toString() {
            return name + " of " + line;
        }
    }

    @Override
    public void close() {
        silent = false;
        wire.close();
    }

    @Override
    public String toString() {
        return wire + " on n" + node;
    }
}
