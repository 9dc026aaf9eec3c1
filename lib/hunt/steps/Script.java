package hunt.steps;

import fault.kinds.FaultKinds;
import fault.kinds.PreemptKind;
import fault.kinds.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import kit.Circumstances;
import kit.UsageError;
import search.ScheduleStep;

/**
 * All that happens to one cluster of a hunt (docs/reference/hunts.md#steps).
 *
 * @param settings the choices of the cluster
 */
public record Script(Map<String, String> settings, List<Part> rounds, Repetition repetition) {

    private static final String SETTINGS = "settings";
    private static final String ROUND = "round";

    /** One round: the choices of its workload, and its steps. */
    public record Part(Map<String, String> choices, List<ScheduleStep> steps) {
        public Part with(List<ScheduleStep> others) {
            return new Part(choices, others);
        }
    }

    public Script(Map<String, String> settings, List<Part> rounds) {
        this(settings, rounds, Repetition.NONE);
    }

    public static Script ofLines(List<String> lines) {
        return parse(lines.stream().map(ScheduleStep::parse).toList());
    }

    public static Script parse(List<ScheduleStep> steps) {
        Map<String, String> settings = new TreeMap<>();
        List<Part> rounds = new ArrayList<>();
        Repetition repetition = Repetition.NONE;
        for (ScheduleStep step : steps) {
            if (repetition.step().isPresent())
                throw new UsageError("'" + step + "' follows on 'repeat', which must be the last step");
            switch (step.name()) {
                case Repetition.STEP -> repetition = Repetition.parse(step);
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
        return new Script(settings, rounds, repetition);
    }

    /** Whether the steps are those of a hunt, or plain faults and waits. Other searches have steps of their own. */
    public static boolean canRead(List<ScheduleStep> steps) {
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

    public List<ScheduleStep> steps() {
        List<ScheduleStep> all = new ArrayList<>();
        new TreeMap<>(settings).forEach((name, value) -> all.add(step(SETTINGS, Map.of(name, value))));
        for (Part round : rounds) {
            all.add(step(ROUND, round.choices));
            all.addAll(round.steps);
        }
        repetition.step().ifPresent(all::add);
        return all;
    }

    /** The steps of all rounds. */
    public List<ScheduleStep> body() {
        return rounds.stream().flatMap(round -> round.steps.stream()).toList();
    }

    public Script repeated(int count) {
        return new Script(settings, rounds, new Repetition(count, 1));
    }

    public Script onClusters(int count) {
        return new Script(settings, rounds, new Repetition(repetition.rounds(), count));
    }

    public Script withRounds(List<Part> others) {
        return new Script(settings, others, repetition);
    }

    /** Only the last round, with these steps. */
    public Script withOnly(List<ScheduleStep> steps) {
        return withRounds(List.of(rounds.getLast().with(steps)));
    }

    /** The index in {@link #rounds} of the round that runs at this turn, counted from 0. */
    public int indexAt(int turn) {
        return Math.min(turn, rounds.size() - 1);
    }

    public Script withSettings(Map<String, String> overrides) {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(overrides);
        return new Script(all, rounds, repetition);
    }

    public boolean hasFailpoints() {
        return steps().stream()
                .map(step -> OptionalSteps.unwrap(step).name())
                .anyMatch(name -> FaultKinds.needsProbe(name) || name.equals(PreemptKind.NAME));
    }

    /** The faults and settings of the last round, to which a ledger row can be tied. */
    public Circumstances circumstances() {
        Part round = rounds.getLast();
        Map<String, String> chosen = new HashMap<>(settings);
        chosen.putAll(round.choices());
        Set<String> faults = new HashSet<>();
        if (StateScript.matches(this)) faults.addAll(StateScript.faults(this));
        if (StateScript.matches(this) && faults.contains("torn-write")) faults.add("power-loss");
        for (ScheduleStep step : round.steps()) {
            faults.add(step.name());
            if (FaultTraits.named(Trait.LOSES_POWER).test(step.name())) faults.add("power-loss");
            if (step.arguments().contains(Role.LEADER.toString())) faults.add(step.name() + " " + Role.LEADER);
        }
        return new Circumstances(faults, chosen);
    }
}
