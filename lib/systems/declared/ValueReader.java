package systems.declared;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.lang3.ObjectUtils;

/** Reads the values of one cluster back. It remembers what was consumed, and the form of a healthy answer. */
final class ValueReader {
    private static final Duration FIRST_QUIET = Duration.ofMillis(500);
    private static final Duration LONGEST_QUIET = Duration.ofSeconds(8);

    private final SystemCluster cluster;
    private final ValueRequests requests;
    private final ValueFormat format;
    private final Map<Member, Multiset<Integer>> held = new HashMap<>();
    private Duration quiet = FIRST_QUIET;
    /** Null until the run without faults has shown it. */
    private Form form;

    /**
     * What a healthy answer looks like.
     *
     * @param mentions how often it has each value, as when that is both the key and the content
     */
    private record Form(int mentions, boolean hasOnlyValues, boolean hasZeros) {}

    /**
     * The values that a node has now.
     *
     * @param response the last answer, or the one that failed
     * @param otherLine one that is no value, in an answer that should have none
     */
    record Reading(
            Member node,
            Response response,
            Multiset<Integer> numbers,
            List<String> damaged,
            Optional<String> otherLine) {
        boolean hasFailed() {
            return !response.isSuccess();
        }
    }

    ValueReader(SystemCluster cluster, ValueRequests requests, ValueFormat format) {
        this.cluster = cluster;
        this.requests = requests;
        this.format = format;
    }

    /** Takes a complete reading of the values of the run without faults. */
    void learnFormFrom(Response response) {
        ValueFormat.Content content = format.scan(response.text());
        int mentions = content.numbers().entrySet().stream()
                .mapToInt(Multiset.Entry::getCount)
                .max()
                .orElse(1);
        form = new Form(
                mentions, content.otherLine().isEmpty() && !response.text().isBlank(), content.hasZeros());
    }

    int mentions() {
        return form == null ? Integer.MAX_VALUE : form.mentions;
    }

    /** Reads each node. A read that names one value asks only for these numbers, and keeps its other results. */
    List<Reading> read(Collection<Integer> numbers) {
        return requests.read.nodes().stream()
                .map(node -> requests.readsOneValue() ? readSingly(node, numbers) : readAll(node))
                .toList();
    }

    /** A consumer that starts slowly looks quiet, so it gets more time if it has taken nothing. */
    private Reading readAll(Member node) {
        Response response =
                requests.read.sendRead(cluster.viewOf(node), Optional.of(quiet).filter(_ -> requests.consumes));
        ValueFormat.Content content = format.scan(response.text());
        if (requests.consumes && content.numbers().isEmpty() && form == null && response.isSuccess())
            quiet = ObjectUtils.min(quiet.multipliedBy(2), LONGEST_QUIET);
        if (!requests.consumes) heldBy(node).clear();
        heldBy(node).addAll(content.numbers());
        return readingOf(node, response, content);
    }

    private Reading readSingly(Member node, Collection<Integer> numbers) {
        Reading last = new Reading(
                node, new Response(Response.Kind.SUCCESS, "", ""), heldBy(node), List.of(), Optional.empty());
        for (int number : numbers) {
            Response response =
                    requests.read.sendRead(cluster.viewOf(node).withValue(format.valueOf(number)), Optional.empty());
            if (response.kind() == Response.Kind.NOT_FOUND)
                response = new Response(Response.Kind.SUCCESS, response.status(), "");
            ValueFormat.Content content = format.scan(response.text());
            heldBy(node).setCount(number, content.numbers().count(number));
            // an absent value may be answered in any words
            var reading = new Reading(
                    node,
                    response,
                    heldBy(node),
                    response.isSuccess() ? content.damaged() : List.of(),
                    Optional.empty());
            if (reading.hasFailed() || !reading.damaged.isEmpty()) return reading;
            if (content.numbers().contains(number) || last.response.text().isEmpty()) last = reading;
        }
        return last;
    }

    private Multiset<Integer> heldBy(Member node) {
        return held.computeIfAbsent(node, _ -> HashMultiset.create());
    }

    private Reading readingOf(Member node, Response response, ValueFormat.Content content) {
        if (!response.isSuccess()) return new Reading(node, response, heldBy(node), List.of(), Optional.empty());
        Optional<String> otherLine =
                content.otherLine().filter(_ -> form != null && form.hasOnlyValues && !requests.consumes);
        List<String> damaged = new ArrayList<>(content.damaged());
        if (form != null && content.hasZeros() && !form.hasZeros) damaged.add("a run of zero bytes");
        if (otherLine.isPresent() && content.numbers().isEmpty() && damaged.isEmpty()) {
            var failure = new Response(Response.Kind.FAILURE, response.status() + ", but no values", response.text());
            return new Reading(node, failure, heldBy(node), List.of(), Optional.empty());
        }
        return new Reading(node, response, heldBy(node), damaged, otherLine);
    }
}
