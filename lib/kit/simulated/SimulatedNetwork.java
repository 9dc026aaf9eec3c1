package kit.simulated;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.apache.commons.lang3.StringUtils;

/** The client of the simulator's network. It takes nodes by their names in the simulator. */
public final class SimulatedNetwork {
    /** The name of the processes that belong to no node. */
    public static final String CLIENTS = "-";

    // the places of words in the replies "NAME ADDRESS IPV6_ADDRESS" and "PID ADDRESS PORT"
    private static final int ADDRESS = 1;
    private static final int PORT = 2;

    /** What happens to the packets of a rule. */
    public static final class Effect {
        public static final Effect DROP = new Effect("drop");
        public static final Effect REJECT = new Effect("reject");
        public static final Effect HOLD = new Effect("hold");
        public static final Effect RESET = new Effect("reset");

        private final String words;

        private Effect(String words) {
            this.words = words;
        }

        public static Effect delay(Duration latency, Duration jitter) {
            return new Effect("delay " + latency.toNanos() + " " + jitter.toNanos());
        }

        public static Effect holdFor(Duration time) {
            return new Effect("hold-for " + time.toNanos());
        }

        public static Effect lose(double share) {
            return new Effect("lose " + share);
        }

        public static Effect duplicate(double share) {
            return new Effect("duplicate " + share);
        }

        public static Effect throttle(int kilobytesPerSecond) {
            return new Effect("throttle " + kilobytesPerSecond);
        }

        /** The same effect, but only on the connection of this packet with data, counted from 1. */
        public Effect onConnectionOf(int packet) {
            return new Effect("connection " + packet + " " + words);
        }
    }

    /** A rule that is or was in force. Both methods return the number of packets that it has affected. */
    public record Rule(int id) {
        public long affected() {
            return Long.parseLong(ask("affected", id));
        }

        public long release() {
            return Long.parseLong(ask("release", id));
        }
    }

    private SimulatedNetwork() {}

    /** Returns the host's IPv4 address. */
    public static String addHost(String node, String hostName) {
        return StringUtils.split(ask("add-host", node, hostName))[ADDRESS];
    }

    public static void removeHost(String node) {
        ask("remove-host", node);
    }

    public static void power(String node, boolean isOn) {
        ask(isOn ? "power-on" : "power-off", node);
    }

    /** New connections between these nodes wait until the second one listens again. */
    public static void awaitListeners(String from, String to) {
        ask("await-listeners", from, to);
    }

    public static Rule apply(String from, String to, Effect effect) {
        return apply(from, to, "all", effect);
    }

    /** The packets are {@code all}, {@code requests} or {@code replies}, with an optional {@code :PORT}. */
    public static Rule apply(String from, String to, String packets, Effect effect) {
        return new Rule(Integer.parseInt(ask("apply", from, to, packets, effect.words)));
    }

    /** The number of established connections. */
    public static int connections(String from, String to) {
        return Integer.parseInt(ask("connections", from, to));
    }

    public static List<InetSocketAddress> listening(String node) {
        return ask("listening", node)
                .lines()
                .map(StringUtils::split)
                .map(words ->
                        new InetSocketAddress(InetAddress.ofLiteral(words[ADDRESS]), Integer.parseInt(words[PORT])))
                .toList();
    }

    private static String ask(Object... words) {
        return Simulator.ask("net " + StringUtils.join(words, ' '));
    }
}
