package hunt;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kit.Skipped;
import kit.UsageError;
import nemesis.kinds.FaultDraws;
import nemesis.kinds.FaultKind;
import nemesis.kinds.FaultKinds;
import search.ScheduleStep;

/** Rejects handwritten steps that make no sense, before anything is broken. */
record StepSyntax(Target target) {
    /** Whether it is a fault or an action, and so can hit or miss. */
    static boolean isFault(ScheduleStep step) {
        return !Set.of("wait", "await", "idle", "silence", "recover").contains(step.name());
    }

    void require(ScheduleStep written) {
        ScheduleStep step = OptionalSteps.unwrap(written);
        String rest = String.join(" ", step.arguments());
        switch (step.name()) {
            case "wait" -> require(step, rest.matches("\\d{1,8}"), "wait MS");
            case "await" ->
                require(
                        step,
                        rest.matches("write|leader|actions|crash|failpoint|\\d{1,8} writes"),
                        "await write|leader|actions|crash|failpoint|N writes");
            case "idle", "silence" -> require(step, rest.isEmpty(), step.name());
            case "recover" ->
                requireWithNodes(
                        step, rest.matches("|oldest|newest") || namesNodes(rest), "recover [oldest|newest|NODE]");
            default -> {
                if (target.actions().containsKey(step.name()))
                    requireWithNodes(step, namesNodes(rest), step.name() + " NODE");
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
            String word = kind.takesNameAt(numbers.size()) ? "1" : given;
            boolean isNode =
                    numbers.size() < kind.aim().nodeCount(step.arguments().size());
            requireWithNodes(step, isNode ? namesNodes(word) : word.matches("-?\\d{1,9}"), kind.syntax());
            numbers.add(isNode ? 1 : Integer.parseInt(word));
        }
        requireWithNodes(step, kind.accepts(numbers), kind.syntax());
        new FaultDraws(target.deployment()).unavailable(kind).ifPresent(reason -> {
            throw new Skipped("'" + step + "' cannot be applied: " + reason);
        });
    }

    private boolean namesNodes(String word) {
        return Role.find(word).isPresent()
                || target.deployment().ids().stream()
                        .anyMatch(id -> id.toString().equals(word));
    }
}
