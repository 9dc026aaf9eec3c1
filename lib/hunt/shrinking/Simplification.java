package hunt.shrinking;

import com.google.common.collect.Maps;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.PreemptKind;
import fault.kinds.Trait;
import hunt.clusters.Occurrence;
import hunt.steps.FaultTraits;
import hunt.steps.OptionalSteps;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.math.NumberUtils;
import search.ScheduleStep;

/**
 * One way to make a script simpler. Those of one list can be applied together.
 *
 * @param subject is equal for ingredients that say the same, as a kind of fault and its only step do
 * @param ingredient names the part that it takes away; empty if that is not worth telling
 * @param steps replacements by the index in {@link Script#body}
 */
public record Simplification(
        String subject, String ingredient, Map<Integer, List<ScheduleStep>> steps, Map<String, String> choices) {
    private static final Map<String, String> SIMPLER_FAULTS = Map.of(
            "kill-at",
            "kill",
            "power-off-at",
            "power-loss",
            "power-loss-at",
            "power-loss",
            "torn-write",
            "power-loss",
            "power-loss",
            "kill",
            "sim.quick-reboot",
            "sim.quick-restart",
            "blackhole",
            "cut");
    private static final Map<String, String> FEWEST = Map.of("nodes", "3", "writers", "1", "readers", "0");
    private static final int WAIT_FOR_FAILPOINT_MS = 150;

    private static Simplification dropping(String subject, String ingredient, int from, int count) {
        return new Simplification(
                subject,
                ingredient,
                IntStream.range(from, from + count).boxed().collect(Collectors.toMap(index -> index, _ -> List.of())),
                Map.of());
    }

    /** Each drops an episode other than the one during which the bug probably struck. */
    static List<Simplification> ofOtherEpisodes(Occurrence found) {
        return ofEpisodes(found, false);
    }

    static List<Simplification> ofSuspectEpisode(Occurrence found) {
        return ofOtherEpisodes(found).isEmpty() ? List.of() : ofEpisodes(found, true);
    }

    private static List<Simplification> ofEpisodes(Occurrence found, boolean wantsSuspect) {
        List<Script.Part> rounds = found.script().rounds();
        List<Simplification> all = new ArrayList<>();
        int start = 0;
        for (int round = 0; round < rounds.size(); round++) {
            List<List<ScheduleStep>> episodes =
                    Suspects.episodes(rounds.get(round).steps());
            int suspect = round == rounds.size() - 1 ? Suspects.indexOfEpisode(episodes, found.suspectStep()) : -1;
            for (int i = 0; i < episodes.size(); i++) {
                if ((i == suspect) == wantsSuspect)
                    all.add(dropping("", "", start, episodes.get(i).size()));
                start += episodes.get(i).size();
            }
        }
        return all;
    }

    /** Each drops all steps of one kind of fault in the background, of which a run may have hundreds. */
    static List<Simplification> ofBackgroundKinds(Occurrence found) {
        List<ScheduleStep> body = found.script().body();
        Map<String, Simplification> byKind = new TreeMap<>();
        for (int i = 0; i < body.size(); i++) {
            String name = OptionalSteps.unwrap(body.get(i)).name();
            if (FaultTraits.isInBackground(name))
                byKind.computeIfAbsent(name, _ -> new Simplification(name, name, new HashMap<>(), Map.of()))
                        .steps
                        .put(i, List.of());
        }
        return List.copyOf(byKind.values());
    }

    /** The steps that are least likely to matter come first. An opening wait stays: it lets the clients write. */
    static List<Simplification> ofSteps(Occurrence found) {
        List<ScheduleStep> body = found.script().body();
        return IntStream.range(0, body.size())
                .boxed()
                .filter(i -> i > 0 || !body.get(i).isWait())
                .filter(i -> !StepSyntax.awaitsStrike(body.get(i)))
                .sorted(Comparator.comparingInt(i -> weight(body.get(i))))
                .map(i -> dropping(subject(body.get(i), body), body.get(i).toString(), i, 1))
                .toList();
    }

    private static String subject(ScheduleStep step, List<ScheduleStep> body) {
        long ofSameKind =
                body.stream().filter(it -> it.name().equals(step.name())).count();
        return ofSameKind == 1 ? step.name() : step.toString();
    }

    private static int weight(ScheduleStep step) {
        if (FaultTraits.disables(step.name())) return 2;
        return StepSyntax.isFault(step) ? 0 : 1;
    }

    /** These faults, and all that a shrink may turn them into. */
    public static List<String> withSimplerFaults(List<String> names) {
        return names.stream()
                .flatMap(name -> Stream.iterate(name, Objects::nonNull, SIMPLER_FAULTS::get))
                .toList();
    }

    static List<Simplification> ofFaults(Occurrence found) {
        List<ScheduleStep> body = found.script().body();
        Map<String, Simplification> byKind = new TreeMap<>();
        for (int i = 0; i < body.size(); i++) {
            ScheduleStep step = OptionalSteps.unwrap(body.get(i));
            String simpler = SIMPLER_FAULTS.get(step.name());
            if (simpler == null) continue;
            byKind.computeIfAbsent(
                            step.name(),
                            name -> new Simplification(
                                    name, name + " in place of " + simpler, new HashMap<>(), Map.of()))
                    .steps
                    .put(i, List.of(simplerFault(step)));
        }
        return List.copyOf(byKind.values());
    }

    private static ScheduleStep simplerFault(ScheduleStep step) {
        String simpler = SIMPLER_FAULTS.get(step.name());
        int nodes = FaultKinds.named(simpler)
                .syntax()
                .aim()
                .nodeCount(step.arguments().size());
        return new ScheduleStep(simpler, step.arguments().subList(0, nodes));
    }

    /**
     * The script needs no probe afterwards. Each failpoint becomes a wait, followed by its kill or power loss unless it
     * is optional and so has missed.
     */
    static Script withoutFailpoints(Script script) {
        return replaceSteps(script, Simplification::withoutFailpoint);
    }

    /** A power loss becomes a kill, and any other fault of the class is dropped. */
    static Script without(Need need, Script script) {
        return apply(List.of(), replaceSteps(script, step -> {
            if (!Need.of(step).contains(need)) return Stream.of(step);
            return need.equals(Need.POWER_LOSS) ? onSameNode("kill", step) : Stream.empty();
        }));
    }

    /** Each restart becomes a pause, and the faults that are no partition or delay are dropped. */
    static Script withOnlyOutages(Script script) {
        return apply(List.of(), replaceSteps(script, step -> {
            if (Set.of(Need.OUTAGE).containsAll(Need.of(step))) return Stream.of(step);
            return Need.of(step).contains(Need.RESTART) ? onSameNode("pause", step) : Stream.empty();
        }));
    }

    /** None for a step that has missed, or that names no node. */
    private static Stream<ScheduleStep> onSameNode(String fault, ScheduleStep step) {
        if (OptionalSteps.isOptional(step)) return Stream.empty();
        return StepSyntax.fault(step).arguments().stream().limit(1).map(node -> new ScheduleStep(fault, List.of(node)));
    }

    static Script withoutDelays(Script script) {
        return replaceSteps(script, step -> Stream.of(step).filter(it -> !FaultTraits.delaysThreads(it)));
    }

    static Script replaceSteps(Script script, Function<ScheduleStep, Stream<ScheduleStep>> replacement) {
        return script.withRounds(script.rounds().stream()
                .map(round ->
                        round.with(round.steps().stream().flatMap(replacement).toList()))
                .toList());
    }

    private static Stream<ScheduleStep> withoutFailpoint(ScheduleStep step) {
        if (step.equals(ScheduleStep.parse("await failpoint"))) return Stream.empty();
        String name = OptionalSteps.unwrap(step).name();
        if (name.equals(PreemptKind.NAME)) return Stream.empty();
        if (!FaultKinds.needsProbe(name)) return Stream.of(step);
        ScheduleStep wait = ScheduleStep.waiting(WAIT_FOR_FAILPOINT_MS);
        return SIMPLER_FAULTS.containsKey(step.name()) ? Stream.of(wait, simplerFault(step)) : Stream.of(wait);
    }

    /** Turns optional workloads off. They take time, and their own findings end a replay. */
    static List<Simplification> ofWorkloads(Occurrence found) {
        return ofChoices(Maps.filterValues(found.script().rounds().getLast().choices(), "on"::equals), found);
    }

    /** Fewer operations, clients and nodes, and default settings. */
    static List<Simplification> ofChoices(Occurrence found) {
        Map<String, String> chosen =
                new LinkedHashMap<>(found.script().rounds().getLast().choices());
        chosen.values().removeIf("on"::equals);
        chosen.putAll(found.script().settings());
        return ofChoices(chosen, found);
    }

    private static List<Simplification> ofChoices(Map<String, String> chosen, Occurrence found) {
        List<Simplification> all = new ArrayList<>();
        chosen.forEach((name, value) -> {
            String simplest = simplest(name, value, found);
            if (!simplest.equals(value))
                all.add(new Simplification(
                        name + "=" + value,
                        name + "=" + value + " in place of " + simplest,
                        Map.of(),
                        Map.of(name, simplest)));
        });
        return all;
    }

    private static String simplest(String name, String value, Occurrence found) {
        if (!found.defaults().containsKey(name)) return StringUtils.substringBefore(value, ",");
        List<String> offered = found.offered().get(name);
        String fewest = FEWEST.getOrDefault(name, "");
        if (offered.contains(fewest)) return NumberUtils.toInt(value) > Integer.parseInt(fewest) ? fewest : value;
        // "never" simplifies a workload, but may weaken a server
        return offered.contains("never") && !found.script().settings().containsKey(name)
                ? "never"
                : found.defaults().get(name);
    }

    static Script apply(List<Simplification> all, Script script) {
        Map<Integer, List<ScheduleStep>> replaced = new HashMap<>();
        Map<String, String> chosen = new HashMap<>();
        all.forEach(it -> replaced.putAll(it.steps));
        all.forEach(it -> chosen.putAll(it.choices));
        List<Script.Part> rounds = new ArrayList<>();
        int index = 0;
        for (Script.Part round : script.rounds()) {
            List<ScheduleStep> left = new ArrayList<>();
            for (ScheduleStep step : round.steps()) left.addAll(replaced.getOrDefault(index++, List.of(step)));
            rounds.add(new Script.Part(override(round.choices(), chosen), withoutIdleSteps(left)));
        }
        return new Script(override(script.settings(), chosen), rounds);
    }

    private static Map<String, String> override(Map<String, String> values, Map<String, String> others) {
        Map<String, String> result = new TreeMap<>(values);
        result.replaceAll(others::getOrDefault);
        return result;
    }

    /** Leaves out the heals and awaits that have lost their fault, and those that each round has anyway. */
    private static List<ScheduleStep> withoutIdleSteps(List<ScheduleStep> steps) {
        List<ScheduleStep> left = new ArrayList<>();
        List<FaultKind> active = new ArrayList<>();
        for (ScheduleStep step : steps) {
            FaultKinds.find(OptionalSteps.unwrap(step).name())
                    .filter(Trait.IN_BACKGROUND.negate())
                    .ifPresent(active::add);
            if (step.name().equals("recover") && active.isEmpty()) continue;
            if (StepSyntax.awaitsStrike(step) && active.stream().allMatch(Trait.SILENCES_NODE)) continue;
            if (step.toString().equals("recover")) active.clear();
            left.add(step);
        }
        int heal = left.lastIndexOf(ScheduleStep.of("recover"));
        boolean implied = heal >= 0
                && left.stream()
                        .skip(heal + 1L)
                        .allMatch(step -> step.toString().matches("await (write|catch-up)"));
        return implied ? left.subList(0, heal) : left;
    }
}
