package simulation.events;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.simulated.NodeEvent;
import simulation.kernel.Kernel;
import simulation.kernel.SimNode;

/** Decides which of the awaited events fires a trigger. */
final class ArmedTrigger {
    /** After this share of its time, a trigger that waits for a rare place takes any. */
    private static final double SELECTIVE_SHARE = 0.75;

    private static final Pattern FORM =
            Pattern.compile("(?<event>\\S+) (?<place>\\S+) (?<count>\\d+) (?<nanos>\\d+) (?<nodes>.+)");

    final NodeEvent event;
    final List<SimNode> nodes;
    private final Kernel kernel;
    private final Rarity rarity;
    private final String wanted;
    private final long selectiveUntil;
    private final Map<String, Integer> sightings = new HashMap<>();
    private int matchesLeft;

    ArmedTrigger(Kernel kernel, Rarity rarity, String request) {
        var words = FORM.matcher(request);
        if (!words.matches())
            throw new IllegalArgumentException("expected EVENT PLACE COUNT NANOS NODE..., not " + request);
        this.kernel = kernel;
        this.rarity = rarity;
        event = NodeEvent.valueOf(words.group("event"));
        nodes = Stream.of(words.group("nodes").split(" ")).map(kernel::node).toList();
        wanted = words.group("place");
        matchesLeft = Integer.parseInt(words.group("count"));
        selectiveUntil = kernel.clock().deadlineIn((long) (Long.parseLong(words.group("nanos")) * SELECTIVE_SHARE));
        if (wanted.equals(NodeEvent.RARE)) rarity.beginWait(event);
    }

    boolean firesAt(Places.Place place) {
        sightings.merge(place.hash(), 1, Integer::sum);
        return matches(place) && --matchesLeft == 0;
    }

    private boolean matches(Places.Place place) {
        return switch (wanted) {
            case NodeEvent.ANY -> true;
            case NodeEvent.RARE ->
                kernel.random("rare events").nextDouble() < rarity.see(event, place.hash())
                        || kernel.now() >= selectiveUntil;
            default -> wanted.endsWith(place.hash());
        };
    }

    int sightingsAt(Places.Place place) {
        return sightings.get(place.hash());
    }
}
