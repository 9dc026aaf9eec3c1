package hunt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kit.UsageError;
import nemesis.kinds.FaultKinds;
import search.ScheduleStep;

/**
 * All that happens to one cluster of a hunt (docs/hunting.md#steps).
 *
 * @param settings the choices of the cluster
 */
record Script(Map<String, String> settings, List<Part> rounds) {
    private static final String SETTINGS = "settings";
    private static final String ROUND = "round";

    /** One round: the choices of its workload, and its steps. */
    record Part(Map<String, String> choices, List<ScheduleStep> steps) {}

    static Script parse(List<ScheduleStep> steps) {
        Map<String, String> settings = new TreeMap<>();
        List<Part> rounds = new ArrayList<>();
        for (ScheduleStep step : steps) {
            switch (step.name()) {
                case SETTINGS -> settings.putAll(pairs(step));
                case ROUND -> rounds.add(new Part(pairs(step), new ArrayList<>()));
                default -> {
                    if (rounds.isEmpty()) rounds.add(new Part(Map.of(), new ArrayList<>()));
                    rounds.getLast()
                            .steps()
                            .add(FaultKinds.isUndo(step) ? new ScheduleStep("recover", step.arguments()) : step);
                }
            }
        }
        if (rounds.isEmpty()) throw new UsageError("the schedule has no round and no step");
        return new Script(settings, rounds);
    }

    /** Whether the steps are those of a hunt or of a nemesis. Other searches have steps of their own. */
    static boolean canRead(List<ScheduleStep> steps) {
        return steps.stream().anyMatch(step -> step.name().equals(ROUND))
                || steps.stream()
                        .allMatch(step -> step.isWait()
                                || FaultKinds.isUndo(step)
                                || FaultKinds.find(step.name()).isPresent());
    }

    private static Map<String, String> pairs(ScheduleStep step) {
        Map<String, String> pairs = new TreeMap<>();
        for (String argument : step.arguments()) {
            String[] pair = argument.split("=", 2);
            if (pair.length < 2)
                throw new UsageError("'" + step + "': write NAME=VALUE in place of '" + argument + "'");
            pairs.put(pair[0], pair[1]);
        }
        return pairs;
    }

    private static ScheduleStep step(String name, Map<String, String> pairs) {
        return new ScheduleStep(
                name,
                new TreeMap<>(pairs).entrySet().stream().map(Object::toString).toList());
    }

    List<ScheduleStep> steps() {
        List<ScheduleStep> all = new ArrayList<>();
        new TreeMap<>(settings).forEach((name, value) -> all.add(step(SETTINGS, Map.of(name, value))));
        for (Part round : rounds) {
            all.add(step(ROUND, round.choices));
            all.addAll(round.steps);
        }
        return all;
    }

    /** The steps that may be shrunk: all after the settings and the first round's choices. */
    List<ScheduleStep> body() {
        return steps().stream().skip(settings.size() + 1L).toList();
    }

    Script withBody(List<ScheduleStep> body) {
        return parse(Stream.concat(steps().stream().limit(settings.size() + 1L), body.stream())
                .toList());
    }

    Script withSettings(Map<String, String> overrides) {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(overrides);
        return new Script(all, rounds);
    }

    Script lastRound() {
        return new Script(settings, List.of(rounds.getLast()));
    }

    boolean hasFailpoints() {
        return steps().stream()
                .anyMatch(
                        step -> FaultKinds.needsProbe(OptionalSteps.unwrap(step).name()));
    }
}
