package systems.queue;

import driver.QueueServer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import kit.Digests;
import kit.Evidence;
import systems.own.Call;

/**
 * The life of each message as clients saw it, and the rules that judge it. No two messages of a queue have the same
 * body, so no rule needs a search. Each rule returns an argument for each message that breaks it.
 */
final class QueueHistory {
    private static final int LONGEST_SHOWN = 40;
    private static final int STEPS_SHOWN = 8;
    private final Map<List<String>, Life> lives = new LinkedHashMap<>();
    private final Map<String, Integer> owed = new HashMap<>();
    private final Set<String> markers = new HashSet<>();

    /** A request without an answer may have taken effect, or may yet. */
    enum Step {
        CONFIRMED,
        PERHAPS_SENT,
        REFUSED,
        DELIVERED,
        REDELIVERED,
        ACKED,
        PERHAPS_ACKED,
        GIVEN_BACK,
        /** A consumer lost its connection, and had received no other message since this one. */
        CUT_OFF
    }

    private record Event(Step step, Call call) {}

    private record Life(String queue, String shownBody, List<Event> events) {
        List<Call> calls(Step... steps) {
            return events.stream()
                    .filter(e -> List.of(steps).contains(e.step))
                    .map(Event::call)
                    .sorted(Comparator.comparingLong(Call::answered))
                    .toList();
        }

        boolean has(Step... steps) {
            List<Step> wanted = List.of(steps);
            return events.stream().anyMatch(event -> wanted.contains(event.step));
        }

        List<Call> deliveries() {
            return calls(Step.DELIVERED, Step.REDELIVERED);
        }

        boolean isOwed() {
            return has(Step.CONFIRMED) && !has(Step.ACKED, Step.PERHAPS_ACKED);
        }

        boolean endsWithCut() {
            return calls(Step.CUT_OFF).stream()
                    .anyMatch(cut -> deliveries().stream().allMatch(delivery -> delivery.precedes(cut)));
        }

        String argument(String title, String conclusion) {
            List<Call> first = calls(Step.values()).stream().limit(STEPS_SHOWN).toList();
            return Call.argument(title + " of " + queue, first, shownBody + " " + conclusion);
        }
    }

    static String shown(String body) {
        String start = body.substring(0, Math.min(body.length(), LONGEST_SHOWN)).replaceAll("[^ -~]", "?");
        return start.equals(body) && !body.isEmpty() ? body : "'" + start + "' (" + body.length() + " bytes)";
    }

    /** Stands for a body, so that the history does not keep large ones. */
    private static String fingerprint(String body) {
        return body.length() <= LONGEST_SHOWN ? body : Digests.sha256(body.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the body of a new marker: a message that probes a queue, and is not judged. */
    synchronized String newMarker() {
        String body = "casebook-marker-" + markers.size();
        markers.add(body);
        return body;
    }

    synchronized boolean isMarker(String body) {
        return markers.contains(body);
    }

    synchronized void add(String queue, String body, Step step, Call call) {
        if (isMarker(body)) return;
        String id = fingerprint(body);
        Life life = lives.computeIfAbsent(List.of(queue, id), _ -> new Life(queue, shown(body), new ArrayList<>()));
        boolean wasOwed = life.isOwed();
        life.events.add(new Event(step, call));
        if (life.isOwed() != wasOwed) owed.merge(queue, wasOwed ? -1 : 1, Integer::sum);
    }

    /** The number of messages that were confirmed, and that no consumer has tried to acknowledge. */
    synchronized int owedCount(String queue) {
        return owed.getOrDefault(queue, 0);
    }

    private synchronized List<String> breaking(Predicate<Life> broken, String title, String conclusion) {
        return lives.values().stream()
                .filter(broken)
                .map(life -> life.argument(title, conclusion))
                .toList();
    }

    /** To be asked once the queues are drained. */
    synchronized Evidence evidence() {
        long confirmed =
                lives.values().stream().filter(life -> life.has(Step.CONFIRMED)).count();
        boolean delivered =
                lives.values().stream().anyMatch(life -> !life.deliveries().isEmpty());
        return Evidence.ofFinalRead(lives.size(), confirmed, delivered);
    }

    /** To be asked once all queues but these are drained. */
    synchronized List<String> lostOutside(Set<String> undrained) {
        return lives.values().stream()
                .filter(life -> life.isOwed() && !undrained.contains(life.queue))
                .map(life -> life.argument(
                        "lost message",
                        life.endsWithCut()
                                ? "did not come again after its consumer was cut off, yet the queue is empty."
                                : "was confirmed and never acknowledged, yet the queue is empty."))
                .toList();
    }

    List<String> invented() {
        return breaking(
                life -> !life.deliveries().isEmpty() && !life.has(Step.CONFIRMED, Step.PERHAPS_SENT),
                "invented message",
                "was delivered, though this queue never accepted it.");
    }

    List<String> repeated() {
        return breaking(
                life -> life.calls(Step.ACKED).stream()
                        .anyMatch(ack -> life.calls(Step.DELIVERED).stream().anyMatch(ack::precedes)),
                "repeated message",
                "was acknowledged, and then delivered as a new message.");
    }

    /** For runs without faults: a second delivery needs a consumer that gave the message back or kept it too long. */
    List<String> shared() {
        return breaking(
                life -> life.deliveries().size() > 1
                        && !life.has(Step.GIVEN_BACK)
                        && life.deliveries().get(1).answered()
                                        - life.deliveries().stream()
                                                .mapToLong(Call::asked)
                                                .min()
                                                .orElseThrow()
                                < QueueServer.HOLD.toNanos(),
                "shared message",
                "was delivered twice within the time that one consumer may keep it.");
    }

    /** For a queue with one consumer: the first deliveries of one producer's messages keep the order of its sends. */
    synchronized List<String> overtaken(String queue) {
        List<String> arguments = new ArrayList<>();
        Map<String, Life> previous = new HashMap<>();
        List<Life> fresh = lives.values().stream()
                .filter(life -> life.queue.equals(queue)
                        && life.has(Step.CONFIRMED)
                        && life.has(Step.DELIVERED)
                        && !life.has(Step.REDELIVERED))
                .sorted(Comparator.comparingLong(
                        life -> life.calls(Step.CONFIRMED).getFirst().asked()))
                .toList();
        for (Life later : fresh) {
            Call sent = later.calls(Step.CONFIRMED).getFirst();
            Life earlier = previous.put(sent.client(), later);
            if (earlier == null) continue;
            Call first = later.deliveries().getFirst();
            Call second = earlier.deliveries().getFirst();
            if (first.client().equals(second.client()) && first.precedes(second))
                arguments.add(Call.argument(
                        "wrong order of " + queue,
                        List.of(earlier.calls(Step.CONFIRMED).getFirst(), sent, first, second),
                        "A was confirmed before B was sent, yet B's message came first, and neither was redelivered."));
        }
        return arguments;
    }
}
