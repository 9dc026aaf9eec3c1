package simulation.net;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import simulation.kernel.Clock;

/**
 * Slows the link between two nodes that keep answering each other. On a fast link, such a livelock would compute for
 * many minutes until a deadline in virtual time shows it.
 */
public final class MessageLoops {
    static final int MAX_ROUND_TRIPS = 1000;
    /** The longest delay that a hunt draws for a whole round. */
    static final Duration DELAY = Duration.ofMillis(10);
    /** A server with very short timeouts cannot work on a slow link, and must get to recover before a deadline. */
    static final Duration SLOW_TIME = Duration.ofSeconds(10);

    private final Network network;
    private final Clock clock;
    private final Set<String> nodes = new HashSet<>();
    private final Map<Set<String>, Exchange> exchanges = new HashMap<>();
    private final Map<Set<String>, Slowdown> slowdowns = new LinkedHashMap<>();
    private boolean hasSlowed;

    /** A turn is a change of the sender, so a bulk transfer is a single one. */
    private record Exchange(String lastSender, int turns) {}

    private record Slowdown(List<Rule> rules, long endNanos) {}

    public MessageLoops(Network network, Clock clock) {
        this.clock = clock;
        this.network = network;
        network.router().observe(this::count);
    }

    /** Only links between such nodes are slowed. */
    public void watch(String node) {
        nodes.add(node);
    }

    /** Restores the links, and counts from zero. */
    public void reset() {
        List.copyOf(slowdowns.keySet()).forEach(this::restore);
        exchanges.clear();
        hasSlowed = false;
    }

    /** Whether a link was slow at any time since the reset. */
    public boolean hasSlowed() {
        return hasSlowed;
    }

    private void count(Packet packet) {
        String from = packet.route().sender().node();
        String to = packet.route().receiver().node();
        if (packet.data().length == 0 || from.equals(to) || !nodes.contains(from) || !nodes.contains(to)) return;
        Set<String> link = Set.of(from, to);
        if (slowdowns.containsKey(link) && clock.now() >= slowdowns.get(link).endNanos()) restore(link);
        Exchange before = exchanges.getOrDefault(link, new Exchange(to, 0));
        if (before.lastSender().equals(from)) return;
        exchanges.put(link, new Exchange(from, before.turns() + 1));
        if (before.turns() + 1 == 2 * MAX_ROUND_TRIPS) {
            List<Rule> rules = List.of(slow(from, to), slow(to, from));
            slowdowns.put(link, new Slowdown(rules, clock.deadlineIn(SLOW_TIME.toNanos())));
            hasSlowed = true;
        }
    }

    private Rule slow(String from, String to) {
        var rule = new Rule(from, to, _ -> true, new Effects(network, from, to).delay(DELAY.toNanos(), 0));
        network.router().apply(rule);
        return rule;
    }

    private void restore(Set<String> link) {
        slowdowns.remove(link).rules().forEach(network.router()::release);
        exchanges.remove(link);
    }
}
