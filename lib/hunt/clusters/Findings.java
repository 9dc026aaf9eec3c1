package hunt.clusters;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.finding.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import kit.Case;
import kit.Finding;
import kit.Inconclusive;
import kit.os.CpuMeter;
import kit.text.Json;
import org.apache.commons.lang3.StringUtils;

/** All that a case's rounds, shrinks and replays have found. Equal findings are counted together. */
public final class Findings {
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final int MAX_LINE_CHARS = 400;

    private final Case c;
    private final LongSupplier huntedMs;
    private final Consumer<Group> listener;
    private final Map<String, Group> groups = new LinkedHashMap<>();
    /** In the order in which they got their cases, which is that of their files' numbers. */
    private final List<Group> withCases = new ArrayList<>();

    /** The title of each finding that is only a further symptom, with that of the finding that stands for its cause. */
    private final Map<String, String> merged = new HashMap<>();

    private final Map<String, Long> cpuMsByTitle = new HashMap<>();
    private final CpuMeter cpu = new CpuMeter();
    private Optional<Consumer<Occurrence>> receiver = Optional.empty();
    private volatile long seekEndMs = Long.MAX_VALUE;
    private volatile Optional<Finding> sought = Optional.empty();

    /**
     * Equal findings, for which the first one stands.
     *
     * @param occurrence empty outside a round, for a known finding, and until it is the first of a round
     * @param cluster begins the names of the files that were kept
     */
    public record Group(
            String title,
            Finding first,
            Optional<Occurrence> occurrence,
            String cluster,
            long atMs,
            AtomicInteger count) {}

    /** The listener gets each new group. */
    public Findings(Case c, LongSupplier huntedMs, Consumer<Group> listener) {
        this.c = c;
        this.huntedMs = huntedMs;
        this.listener = listener;
    }

    /** Later findings go to the outer JVM, which groups and prints them. */
    public synchronized void passOnTo(Consumer<Occurrence> outside) {
        receiver = Optional.of(outside);
    }

    /** The CPU time of the hunt and its servers so far. */
    public long cpuMs() {
        return cpu.spentMs();
    }

    /** Whether the failures of a round have a new finding, or can give an earlier one its case. */
    public synchronized boolean isNews(List<Finding> ofRound) {
        return !ofRound.stream().map(Signature::title).allMatch(groups::containsKey)
                || awaitingCase(ofRound).isPresent();
    }

    /** A finding that has only followed others so far, and now leads a round, is a bug of its own. */
    private Optional<Finding> awaitingCase(List<Finding> ofRound) {
        return ofRound.stream().filter(finding -> !finding.known()).findFirst().filter(finding -> {
            Group group = groups.get(Signature.title(finding));
            return group != null
                    && group.occurrence.isEmpty()
                    && !merged.containsKey(group.title)
                    && !group.first.known()
                    && !isSought(finding);
        });
    }

    private boolean giveCase(Finding finding, Function<Finding, Optional<Occurrence>> describe, String cluster) {
        Optional<Occurrence> occurrence = describe.apply(finding);
        if (occurrence.isEmpty()) return false;
        Group earlier = groups.get(Signature.title(finding));
        var group = new Group(earlier.title, finding, occurrence, cluster, earlier.atMs, earlier.count);
        groups.put(group.title, group);
        withCases.add(group);
        listener.accept(group);
        return true;
    }

    /** Adds and prints the failures of one round. Returns whether any is new, or has now got its case. */
    public synchronized boolean add(
            List<Finding> ofRound,
            Function<Finding, Optional<Occurrence>> describe,
            String cluster,
            boolean countsRepeats) {
        Map<String, Finding> distinct = new LinkedHashMap<>();
        ofRound.stream()
                .filter(finding -> !isSought(finding))
                .sorted(Comparator.comparing(Finding::known))
                .forEach(finding -> distinct.putIfAbsent(Signature.title(finding), finding));
        if (receiver.isEmpty()) {
            boolean gotCase = awaitingCase(ofRound)
                    .map(it -> giveCase(it, describe, cluster))
                    .orElse(false);
            return addToGroups(distinct, describe, cluster, countsRepeats) || gotCase;
        }
        for (Finding finding : distinct.values())
            if (!finding.known()) describe.apply(finding).ifPresent(receiver.get());
        return !distinct.isEmpty();
    }

    private boolean addToGroups(
            Map<String, Finding> distinct,
            Function<Finding, Optional<Occurrence>> describe,
            String cluster,
            boolean countsRepeats) {
        int before = groups.size();
        distinct.forEach((title, finding) -> {
            boolean getsCase = groups.size() == before && !finding.known();
            long atMs = huntedMs.getAsLong();
            Group group = groups.computeIfAbsent(
                    title,
                    _ -> new Group(
                            title,
                            finding,
                            getsCase ? describe.apply(finding) : Optional.empty(),
                            cluster,
                            atMs,
                            new AtomicInteger()));
            if (group.count.get() > 0 && !countsRepeats) return;
            if (group.count.incrementAndGet() > 1) return;
            cpuMsByTitle.put(title, cpuMs());
            if (group.occurrence.isPresent()) withCases.add(group);
            if (groups.size() == before + 1) announce(group);
            listener.accept(group);
        });
        List<String> others = groups.keySet().stream().skip(before + 1L).toList();
        if (!others.isEmpty()) c.announce("in the same round: " + String.join("; ", others));
        return groups.size() > before;
    }

    /** From now on, findings with this one's symptom are reproductions of it, under whichever check. */
    public void seek(Finding finding, Duration budget) {
        seekEndMs = c.elapsedMs() + budget.plus(GRACE).toMillis();
        sought = Optional.of(finding);
    }

    /** Breaks off the waits of a replay that has outlasted the budget of its shrink. */
    void requireTimeToSeek() {
        if (c.elapsedMs() > seekEndMs) throw new Inconclusive("the time for shrinking is over");
    }

    public boolean isSought(Finding finding) {
        return sought.filter(
                        it -> it.known() == finding.known() && Signature.of(it).recursAs(Signature.of(finding)))
                .isPresent();
    }

    private void announce(Group group) {
        String when = group.atMs == 0
                ? "before the search"
                : String.format(Locale.ROOT, "after %.1f s of hunting", group.atMs / 1e3);
        String headline = "found " + when + ": " + group.title;
        c.announce(
                group.first.known() || sought.isPresent()
                        ? headline
                        : headline + "\n" + forConsole(group.first.failure().counterexample()));
    }

    /** An error may quote a whole value or page. The report has the full text. */
    private static String forConsole(String counterexample) {
        return counterexample
                .lines()
                .map(line -> "    " + StringUtils.abbreviateMiddle(line, " … ", MAX_LINE_CHARS))
                .collect(Collectors.joining("\n"));
    }

    public synchronized List<Group> all() {
        return List.copyOf(groups.values());
    }

    public List<Group> unknown() {
        return all().stream().filter(group -> !group.first.known()).toList();
    }

    /** Those that get a case of their own. */
    public synchronized List<Group> replayable() {
        return List.copyOf(withCases);
    }

    /** The first finding then has no case of its own, and hands over those that were merged into it. */
    public synchronized void merge(Group symptom, Group cause) {
        symptomsOf(symptom).forEach(other -> merged.put(other.title, cause.title));
        merged.put(symptom.title, cause.title);
        withCases.remove(symptom);
    }

    /** The findings that were merged into this one. */
    public synchronized List<Group> symptomsOf(Group cause) {
        return all().stream()
                .filter(it -> cause.title.equals(merged.get(it.title)))
                .toList();
    }

    public synchronized void addTo(ObjectNode json) {
        for (Group group : all())
            json.withArray("findings")
                    .addObject()
                    .put("title", group.title)
                    .put("symptom", Signature.of(group.first).summary())
                    .put("sameCauseAs", merged.getOrDefault(group.title, ""))
                    .put("known", group.first.known())
                    .put("count", group.count.get())
                    .put("firstMs", group.atMs)
                    .put("cpuMs", cpuMsByTitle.get(group.title))
                    .put("cluster", group.cluster)
                    .put("counterexample", group.first.failure().counterexample())
                    .set("signature", Json.MAPPER.valueToTree(Signature.of(group.first)));
    }
}
