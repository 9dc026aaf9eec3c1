package runner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kit.Result.CheckResult;
import kit.Result.Failure;
import kit.Result.NodeState;
import kit.Symptom;
import kit.TextFile;
import kit.Verdict;

/** What red cases share in their first wrong answers: one bug turns many cases red. */
final class InCommon {
    private static final Pattern NODE_ID = Pattern.compile("(?<cluster>.*)n(?<number>\\d+)");

    private enum Kind {
        ANOMALY,
        MISMATCH,
        CIRCUMSTANCE
    }

    private record Trait(Kind kind, String text) {}

    record Group(String description, List<String> cases) {}

    private InCommon() {}

    static List<String> lines(List<CaseOutcome> red) {
        return groups(red).stream()
                .map(group -> "  " + group.cases.size() + " of " + red.size() + "  " + group.description + ": "
                        + String.join(" ", group.cases))
                .toList();
    }

    /** First those of one anomaly, which says more than a fault before it, then the largest. */
    static List<Group> groups(List<CaseOutcome> red) {
        Map<Trait, List<String>> sharing = new LinkedHashMap<>();
        for (CaseOutcome o : red)
            o.result().telling(Verdict.FAIL).stream()
                    .limit(1)
                    .flatMap(first -> traits(o, first).stream())
                    .forEach(trait -> sharing.computeIfAbsent(trait, k -> new ArrayList<>())
                            .add(o.turn().id()));
        List<Group> groups = new ArrayList<>();
        while (true) {
            sharing.values().removeIf(cases -> cases.size() < 2);
            if (sharing.isEmpty()) return groups;
            Trait most = Collections.max(
                    sharing.keySet(),
                    Comparator.comparing((Trait t) -> t.kind == Kind.ANOMALY)
                            .thenComparing(t -> sharing.get(t).size()));
            List<String> group = sharing.remove(most);
            String description = most.text;
            if (most.kind == Kind.ANOMALY)
                description += sharing.keySet().stream()
                        .filter(t -> t.kind == Kind.CIRCUMSTANCE)
                        .filter(t -> sharing.get(t).containsAll(group))
                        .findFirst()
                        .map(t -> ", " + t.text)
                        .orElse("");
            groups.add(new Group(description, group));
            sharing.values().forEach(cases -> cases.removeAll(group));
        }
    }

    /** Where as many cases share several, the first one explains most. */
    private static List<Trait> traits(CaseOutcome o, CheckResult check) {
        if (check.failures().isEmpty()) return List.of();
        boolean followers = check.failures().stream().allMatch(failure -> isOfFollower(o, failure, failure.symptom()));
        Failure first = check.failures().getFirst();
        String words = ("expected " + first.expected() + ", got " + first.got()).split(":?\\R")[0];
        List<Trait> traits = new ArrayList<>(List.of(new Trait(Kind.MISMATCH, words)));
        long at = first.atMs() == null ? Long.MAX_VALUE : first.atMs();
        boolean restarted = o.result().nodes().stream()
                .anyMatch(node -> node.changes().stream()
                        .dropWhile(change -> change.state() != NodeState.DEAD)
                        .skip(1)
                        .anyMatch(change -> change.atMs() <= at));
        if (followers)
            traits.addFirst(new Trait(
                    Kind.CIRCUMSTANCE,
                    "all wrong answers came from followers" + (restarted ? " after a restart" : "")));
        if (restarted) traits.add(new Trait(Kind.CIRCUMSTANCE, "after a restart"));
        o.result().faults().stream()
                .filter(f -> f.atMs() <= at)
                .map(f -> f.untilMs() != null && f.untilMs() <= at ? "after a " + f.name() : "during a " + f.name())
                .distinct()
                .forEach(text -> traits.add(new Trait(Kind.CIRCUMSTANCE, text)));
        o.result().telling(Verdict.FAIL).stream()
                .flatMap(failed -> failed.historyAnomalies().stream())
                .limit(1)
                .forEach(name -> traits.add(new Trait(Kind.ANOMALY, "histories show \"" + name + '"')));
        return traits;
    }

    /** Whether the last answer before was the wrong one, by a node that named another as leader then. */
    private static boolean isOfFollower(CaseOutcome o, Failure f, Symptom symptom) {
        var id = NODE_ID.matcher(symptom.node());
        boolean isPlainAnswer = !f.asked().isEmpty()
                && symptom.anomaly().isEmpty()
                && symptom.cause().isEmpty();
        if (!isPlainAnswer || !id.matches()) return false;
        String node = id.group("number");
        long begun = o.result().nodes().stream()
                .filter(n -> n.id().equals(symptom.node()))
                .mapToLong(n -> n.changes().getFirst().atMs())
                .findFirst()
                .orElse(0);
        return TextFile.orEmpty(o.folder().resolve(id.group("cluster") + "leaders.txt"))
                .lines()
                .map(line -> line.split(" ")) // when, which node, whether it answered, whom it named
                .takeWhile(words -> Long.parseLong(words[0]) <= f.atMs() - begun)
                .filter(words -> words[1].equals(node) && words[2].equals("yes"))
                .reduce((earlier, later) -> later)
                .filter(words -> !words[3].equals(node))
                .isPresent();
    }
}
