package hunt.steps;

import fault.kinds.FaultDraws;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.SimulatedKind;
import fault.kinds.Trait;
import hunt.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kit.Skipped;
import kit.UsageError;
import kit.simulated.Simulator;
import search.ScheduleStep;

/** Rejects handwritten steps that make no sense, before anything is broken. */
public record StepSyntax(Target target) {
    private static final String FROM_CLIENTS = "( from [1-9]\\d{0,2} clients)?";

    public static boolean isInBackground(ScheduleStep step) {
        return FaultTraits.isInBackground(OptionalSteps.unwrap(step).name());
    }

    /** Whether it is a fault, an action or an expectation, and so can hit or miss. */
    public static boolean isFault(ScheduleStep step) {
        return !Set.of("wait", "await", "idle", "silence", "recover", Trigger.STEP)
                .contains(step.name());
    }

    /** The step without {@code optional}; for an expectation, the fault or the action that it names. */
    public static ScheduleStep fault(ScheduleStep written) {
        ScheduleStep step = OptionalSteps.unwrap(written);
        List<String> words = step.arguments();
        return Expectation.of(step).isPresent() && words.size() > 1
                ? new ScheduleStep(words.get(1), words.subList(2, words.size()))
                : step;
    }

    /** The names of the faults and actions that these steps need. */
    public static Set<String> faultsOf(List<ScheduleStep> steps) {
        return steps.stream()
                .map(StepSyntax::fault)
                .filter(step -> isFault(step) && Expectation.of(step).isEmpty())
                .map(ScheduleStep::name)
                .collect(Collectors.toSet());
    }

    private void requireExpectation(ScheduleStep step) {
        int words = step.arguments().size();
        ScheduleStep named = fault(step);
        boolean valid = Expectation.of(step)
                .filter(expectation -> switch (expectation) {
                    case WRITE -> words == 1;
                    case ACTION ->
                        words == 2
                                && target.actions().containsKey(named.name())
                                && !target.actions().get(named.name()).takesNodeOver();
                    case NO_LEAK -> FaultTraits.named(Trait.SILENCES_NODE).test(named.name());
                })
                .isPresent();
        require(step, valid, "expect write, expect action NAME, or expect no-leak with a crash, pause or cut");
        FaultKinds.find(named.name()).ifPresent(kind -> requireFault(named, kind));
    }

    /** An optional fault may be unavailable: a drawn failpoint misses before its node proves to have no functions. */
    public void require(ScheduleStep written) {
        requireForm(written);
        FaultKinds.find(fault(written).name())
                .filter(_ -> !OptionalSteps.isOptional(written))
                .flatMap(new FaultDraws(target.deployment())::unavailable)
                .or(() -> Optional.of(SimulatedKind.NEEDS_SIMULATION)
                        .filter(_ -> Trigger.is(written) && !Simulator.isInside()))
                .ifPresent(reason -> {
                    throw new Skipped("'" + OptionalSteps.unwrap(written) + "' cannot be applied: " + reason);
                });
    }

    public void requireForm(ScheduleStep written) {
        ScheduleStep step = OptionalSteps.unwrap(written);
        String rest = String.join(" ", step.arguments());
        switch (step.name()) {
            case "wait" -> require(step, rest.matches("\\d{1,8}"), "wait MS");
            case "await" ->
                require(
                        step,
                        rest.matches("write|leader|actions|crash|failpoint|catch-up|\\d{1,8} writes" + FROM_CLIENTS),
                        "await write|leader|actions|crash|failpoint|catch-up|N writes [from 1 to 999 clients]");
            case Trigger.STEP ->
                requireWithNodes(step, namesNodes(Trigger.parse(step).node()), "sim.when EVENT NODE ...");
            case "idle", "silence" -> require(step, rest.isEmpty(), step.name());
            case "recover" ->
                requireWithNodes(
                        step, rest.matches("|oldest|newest") || namesNodes(rest), "recover [oldest|newest|NODE]");
            default -> {
                if (target.actions().containsKey(step.name())
                        && Expectation.of(step).isEmpty())
                    requireWithNodes(step, namesNodes(rest), step.name() + " NODE");
                else if (step.name().equals(Expectation.STEP)) requireExpectation(step);
                else requireFault(step, FaultKinds.named(step.name()));
            }
        }
    }

    private static void require(ScheduleStep step, boolean holds, String syntax) {
        if (!holds) throw new UsageError("'" + step + "' is no step of a hunt: write " + syntax);
    }

    private void requireWithNodes(ScheduleStep step, boolean holds, String syntax) {
        String nodes = target.deployment().ids() + " or " + List.of(Role.values());
        require(step, holds, syntax + "; a node is one of " + nodes);
    }

    private void requireFault(ScheduleStep step, FaultKind kind) {
        List<Integer> numbers = new ArrayList<>();
        for (String given : step.arguments()) {
            String word = kind.syntax().isName(numbers.size(), given) ? "1" : given;
            boolean isNode = numbers.size()
                    < kind.syntax().aim().nodeCount(step.arguments().size());
            requireWithNodes(
                    step,
                    isNode ? namesNodes(word) : word.matches("-?\\d{1,9}"),
                    kind.syntax().usage());
            numbers.add(isNode ? 1 : Integer.parseInt(word));
        }
        String hint = numbers.contains(0) ? "; no number may be 0" : "";
        requireWithNodes(step, kind.syntax().accepts(numbers), kind.syntax().usage() + hint);
    }

    private boolean namesNodes(String word) {
        return Role.find(word).isPresent()
                || target.deployment().ids().stream()
                        .anyMatch(id -> id.toString().equals(word));
    }

    public static boolean awaitsStrike(ScheduleStep step) {
        return List.of("await failpoint", "await crash").contains(step.toString());
    }
}
