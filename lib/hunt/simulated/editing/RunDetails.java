package hunt.simulated.editing;

import hunt.coverage.Coverage;
import hunt.finding.Edits;
import hunt.finding.StoryEvent;
import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.text.Secrets;
import simulation.kernel.Kernel;
import simulation.net.Flow;
import simulation.net.Network;
import simulation.net.Packet;
import simulation.net.Route;
import simulation.threads.Holds;
import simulation.threads.Preemption;
import simulation.threads.ThreadLog;

/** Records the messages and threads of a short period as events of a story, without changing the run. */
final class RunDetails {
    private final Kernel kernel;
    private final Map<String, Integer> numbersOfNodes = new HashMap<>();
    private final Map<Flow, List<Arrival>> arrivals = new LinkedHashMap<>();

    private record Arrival(long atNanos, Packet packet) {}

    private record Detail(long atNanos, long untilNanos, List<String> nodes, StoryEvent.Kind kind, String text) {}

    RunDetails(Kernel kernel) {
        this.kernel = kernel;
    }

    void number(String node, int number) {
        numbersOfNodes.put(node, number);
    }

    void record(Edits.Period period) {
        long from = StoryTime.nanos(period.fromMs());
        long to = StoryTime.nanos(period.toMs());
        kernel.get(ThreadLog.class).record(from, to);
        kernel.get(Network.class).router().observe(packet -> {
            if (kernel.now() < from || kernel.now() >= to || packet.data().length == 0) return;
            arrivals.computeIfAbsent(packet.route().flow(), _ -> new ArrayList<>())
                    .add(new Arrival(kernel.now(), packet));
        });
    }

    Stream<StoryEvent> events(Edits.Period period) {
        List<Detail> all = new ArrayList<>();
        arrivals.values().forEach(ofFlow -> all.addAll(messages(ofFlow)));
        kernel.get(ThreadLog.class).turns().forEach(turn -> all.add(turn(turn)));
        for (Preemption hold : kernel.get(Holds.class).list())
            if (StoryTime.periodOf(hold).overlaps(period)) all.add(hold(hold));
        return all.stream()
                .filter(detail ->
                        !detail.nodes.isEmpty() && numbersOfNodes.keySet().containsAll(detail.nodes))
                .sorted(Comparator.comparingLong(Detail::atNanos))
                .map(this::event);
    }

    private List<Detail> messages(List<Arrival> ofFlow) {
        List<String> previews =
                Payloads.previews(ofFlow.stream().map(it -> it.packet.data()).toList());
        return IntStream.range(0, ofFlow.size())
                .mapToObj(index -> message(ofFlow.get(index), previews.get(index)))
                .toList();
    }

    /** It belongs to those of its ends that are nodes. The port of the side that opened it tells connections apart. */
    private Detail message(Arrival arrival, String preview) {
        Route route = arrival.packet.route();
        String from = route.sender().node();
        String to = route.receiver().node();
        int port = (route.isReply() ? route.flow().destination() : route.flow().source()).port();
        List<String> nodes = Stream.of(from, to)
                .filter(numbersOfNodes::containsKey)
                .distinct()
                .toList();
        String text = (nodes.size() == 2 ? "" : name(from) + " → " + name(to) + ", ")
                + "%d bytes: %s (connection %d)".formatted(arrival.packet.data().length, preview, port);
        return new Detail(arrival.atNanos, arrival.atNanos, nodes, StoryEvent.Kind.MESSAGE, text);
    }

    /** Casebook has the clients and the proxies. */
    String name(String node) {
        if (node.equals(Network.CLIENTS)) return "Casebook";
        return numbersOfNodes.containsKey(node) ? "n" + numbersOfNodes.get(node) : node;
    }

    private static Detail turn(ThreadLog.Turn turn) {
        String calls =
                turn.calls() == 0 ? "" : ": " + Coverage.counted(turn.calls(), "call") + ", last " + turn.lastCall();
        String text = "thread " + turn.thread() + " (" + turn.threadName() + ") runs" + calls;
        return new Detail(turn.fromNanos(), turn.toNanos(), List.of(turn.node()), StoryEvent.Kind.THREAD, text);
    }

    private Detail hold(Preemption hold) {
        String line = kernel.get(Holds.class)
                .sourceOf(hold)
                .map(it -> ", at " + new File(it).getName() + ",")
                .orElse("");
        return new Detail(
                hold.atNanos(),
                hold.atNanos() + hold.nanos(),
                List.of(hold.node()),
                StoryEvent.Kind.HELD,
                hold + line + " is held");
    }

    private StoryEvent event(Detail detail) {
        return new StoryEvent(
                StoryTime.millis(detail.atNanos),
                StoryTime.millis(detail.untilNanos),
                detail.nodes.stream().map(numbersOfNodes::get).toList(),
                detail.kind,
                "%s, +%03d µs".formatted(Secrets.mask(detail.text), StoryTime.microsWithinMilli(detail.atNanos)));
    }
}
