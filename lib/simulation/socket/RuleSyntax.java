package simulation.socket;

import java.util.function.Predicate;
import simulation.net.Effect;
import simulation.net.Effects;
import simulation.net.Network;
import simulation.net.OneConnection;
import simulation.net.Route;
import simulation.net.Rule;

/**
 * Parses {@code FROM TO PACKETS EFFECT}.
 *
 * <pre>
 * PACKETS   all | requests | replies, each with an optional :PORT of either end
 * EFFECT    drop | reject | hold | delay NANOS JITTER_NANOS | lose SHARE | duplicate SHARE | throttle KB_PER_SECOND
 *           | hold-for NANOS, from the first packet on
 *           | reset, which rejects segments, but only one datagram
 *           | connection N EFFECT, for the connection of the N-th packet with data
 * </pre>
 */
final class RuleSyntax {
    private RuleSyntax() {}

    static Rule parse(Network network, Words words) {
        String from = words.node();
        String to = words.node();
        Predicate<Route> selected = words.next("a selection of packets", RuleSyntax::selection);
        Effect effect = effect(new Effects(network, from, to), words);
        words.requireEnd();
        return new Rule(from, to, selected, effect);
    }

    private static Predicate<Route> selection(String word) {
        String[] parts = word.split(":", 2);
        Predicate<Route> direction = switch (parts[0]) {
            case "all" -> _ -> true;
            case "requests" -> route -> !route.isReply();
            case "replies" -> Route::isReply;
            default -> throw new IllegalArgumentException("packets are all, requests or replies, not '" + word + "'");
        };
        if (parts.length == 1) return direction;
        int port = Integer.parseInt(parts[1]);
        return direction.and(route -> route.flow().source().port() == port
                || route.flow().destination().port() == port);
    }

    private static Effect effect(Effects effects, Words words) {
        String name = words.next("an effect");
        return switch (name) {
            case "connection" ->
                new OneConnection(words.next("a packet's number", Integer::parseInt), effect(effects, words));
            case "drop" -> effects.drop();
            case "reject" -> effects.reject();
            case "reset" -> effects.reset();
            case "hold" -> effects.hold();
            case "hold-for" -> effects.holdFor(words.next("a duration", Long::parseLong));
            case "delay" ->
                effects.delay(words.next("a latency", Long::parseLong), words.next("a jitter", Long::parseLong));
            case "lose" -> effects.lose(words.next("a share", Double::parseDouble));
            case "duplicate" -> effects.duplicate(words.next("a share", Double::parseDouble));
            case "throttle" -> effects.throttle(words.next("a bandwidth", Integer::parseInt));
            default -> throw new IllegalArgumentException("there is no effect '" + name + "'");
        };
    }
}
