package load;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import kit.Inconclusive;

/** What a load came to: in each of its phases and in all, and how well it was sent. */
public record LoadResult(String name, Schedule schedule, String planHash, List<Phase> phases, Map<String, Part> parts, Slices slices, Generator generator, double maxLagMs) {
    /** A lag of more than this share of a goal's limit explains a miss. */
    private static final double WORTH_OF_LAG = 0.1;

    /** One phase by its name. */
    public Part phase(String phase) {
        Part found = parts.get(phase);
        if (found == null) throw new IllegalArgumentException("no phase " + phase + " in load " + name + ": " + parts.keySet());
        return found;
    }

    /** All phases but the warm-up. */
    public Part whole() {
        List<Part> counted = parts.entrySet().stream().filter(phase -> !phase.getKey().equals(Phase.WARM_UP)).map(Map.Entry::getValue).toList();
        Part whole = Part.of(parts.values().iterator().next().operations().keySet(), counted.stream().mapToLong(Part::answered).sum());
        counted.forEach(part -> part.operations().forEach((operation, l) -> whole.operation(operation).add(l)));
        return whole;
    }

    /** All kinds of requests in all phases but the warm-up. */
    public Latencies all() { return whole().all(); }

    public Latencies operation(String kind) { return whole().operation(kind); }

    /** Right answers that came while the schedule ran, without the warm-up, per second of it. */
    public double rightPerSecond() { return rate().rightPerSecond(); }

    /**
     * The goals that all phases but the warm-up together certainly miss, each with what was seen; {@link Threshold} has their form.
     *
     * @throws Inconclusive when the servers were starved or the generator lagged, so that no miss is certain; a met goal still counts
     */
    public List<String> missed(List<String> goals) { return certain(misses(whole(), rate(), goals)); }

    /** As {@link #missed(List)}, in one phase; {@link Inconclusive} also when no request fell into it. */
    public List<String> missed(String phase, List<String> goals) {
        Part part = phase(phase);
        Rate rate = rate(part, phase::equals);
        boolean isEmpty = part.all().all() == 0;
        List<Miss> misses = new ArrayList<>(isEmpty ? List.of() : misses(part, rate, goals));
        if (part.all().hasWaitsUntilFault() && misses.stream().noneMatch(Miss::isCertain))
            misses.addAll(missesByWaiting(part, rate, goals));
        if (isEmpty && misses.isEmpty()) throw new Inconclusive("no request of the load " + name + " fell into its phase " + phase);
        return certain(misses);
    }

    private record Miss(String text, Optional<String> excuse) {
        boolean isCertain() { return excuse.isEmpty(); }
    }

    /** A fault takes over the pending requests, which must not hide a server that hung before it. */
    private List<Miss> missesByWaiting(Part part, Rate rate, List<String> goals) {
        List<String> limits = goals.stream().filter(goal -> Threshold.parse(goal).limitsCorrectedLatency()).toList();
        return misses(part.withWaitsUntilFault(), rate, limits).stream()
            .map(miss -> new Miss(miss.text + ", with the requests that still waited when the fault began", miss.excuse))
            .toList();
    }

    private List<Miss> misses(Part part, Rate rate, List<String> goals) {
        return goals.stream().map(Threshold::parse).filter(goal -> goal.isMissed(part, rate))
            .map(goal -> new Miss(goal.told(part, rate), excuse(goal, part, rate))).toList();
    }

    /** @throws Inconclusive if each miss has an excuse; in an invalid load, if any has */
    private List<String> certain(List<Miss> misses) {
        List<String> certain = misses.stream().filter(Miss::isCertain).map(Miss::text).toList();
        if (certain.isEmpty() || !faults().isEmpty())
            for (Miss miss : misses)
                if (miss.excuse.isPresent()) throw new Inconclusive("the load " + name + ": " + miss.text + ", but " + miss.excuse.get());
        return certain;
    }

    /** Why it would say nothing about a server that this goal is missed. */
    Optional<String> excuse(Threshold goal) { return excuse(goal, whole(), rate()); }

    private Optional<String> excuse(Threshold goal, Part part, Rate rate) {
        if (generator.starves()) return Optional.of(generator.machine().toString());
        if (!goal.operation().isEmpty() && goal.of(part).all() == 0) return Optional.of("there was no such request");
        long pauseMs = goal.gcDelays(part).longestMs();
        if (pauseMs > maxLagMs && goal.mayHoldWithoutGc(part, rate))
            return Optional.of("the generator's garbage collector delayed a call by up to " + pauseMs + " ms");
        return goal.percentile().filter(p -> generator.lagMs(p) > Math.max(maxLagMs, goal.limit() * WORTH_OF_LAG)).map(p -> String.format(Locale.ROOT, "the generator itself may have added %.1f ms there", generator.lagMs(p)));
    }

    /** Over all phases with such a name, which may occur more than once. */
    private Rate rate(Part part, Predicate<String> named) {
        long nanos = 0;
        long due = 0;
        for (int i = 0; i < phases.size(); i++) {
            if (!named.test(phases.get(i).name())) continue;
            long from = phases.get(i).fromNanos();
            long until = i + 1 < phases.size() ? phases.get(i + 1).fromNanos() : schedule.lastingNanos();
            nanos += until - from;
            if (schedule.paced()) due += schedule.dueBefore(until) - schedule.dueBefore(from);
        }
        double seconds = Math.max(1, nanos) / 1e9;
        long planned = schedule.paced() ? due : Math.max(1, part.answered() + part.all().wrong());
        return new Rate(part.answered() / seconds, planned == 0 ? 1 : (double) part.answered() / planned, seconds);
    }

    Rate rate() { return rate(whole(), phase -> !phase.equals(Phase.WARM_UP)); }

    /** Why the numbers say nothing about the server; empty when they do. */
    public List<String> faults() { return generator.faults(maxLagMs); }

    /** @throws Inconclusive when the generator itself lagged */
    public LoadResult requireValid() {
        if (!faults().isEmpty()) throw new Inconclusive("the load " + name + " is invalid: " + String.join("; ", faults()));
        return this;
    }

    /** The whole result: the generator, and a line for each kind of request in each phase. */
    public String told() { return told(true); }

    /** The same in a line for each phase. */
    String inShort() { return told(false); }

    private String told(boolean whole) {
        var text = new StringBuilder("load ").append(name).append(": ").append(schedule).append(", plan ").append(planHash).append("; ").append(generator);
        parts.forEach((phase, part) -> {
            if (whole) part.operations().forEach((operation, l) -> text.append("\n  ").append(phase).append(' ').append(operation).append(": ").append(l));
            else text.append("\n    ").append(phase).append(": ").append(part.all());
        });
        if (!faults().isEmpty()) text.append("\n  INVALID: ").append(String.join("; ", faults()));
        return text.toString();
    }
}
