package hunt.shrinking;

import hunt.clusters.Occurrence;
import hunt.finding.Rate;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import search.ScheduleStep;

/**
 * The best known way to a finding.
 *
 * @param remarks the ingredients that were needed, and the like
 * @param cause the lines that experiments on an exact run have given
 */
public record Reproduction(Occurrence occurrence, Script script, Rate rate, List<String> remarks, List<String> cause) {
    private static final int MAX_STEPS_SHOWN = 12;
    private static final int MAX_STEPS_IN_A_REPORT = 40;
    private static final int MAX_WAITS_SHOWN = 2;
    private static final int MAX_STEP_CHARS = 200;

    public Reproduction(Occurrence occurrence, Script script, Rate rate, List<String> remarks) {
        this(occurrence, script, rate, remarks, List.of());
    }

    public static Reproduction of(Occurrence occurrence) {
        return new Reproduction(occurrence, occurrence.script(), Rate.UNKNOWN, List.of());
    }

    /** Puts these lines before the cause, unless that has their heading already. */
    Reproduction withAdvice(List<String> advice) {
        if (advice.isEmpty() || cause.contains(advice.getFirst())) return this;
        List<String> both = Stream.concat(advice.stream(), cause.stream()).toList();
        return new Reproduction(occurrence, script, rate, remarks, both);
    }

    /** The last steps, one to a line, after the settings that are not defaults. */
    List<String> summary(int stepsBefore) {
        return summary(stepsBefore, MAX_STEPS_IN_A_REPORT);
    }

    private List<String> summary(int stepsBefore, int maxSteps) {
        List<ScheduleStep> steps = new ArrayList<>();
        for (Script.Part round : script.rounds()) {
            steps.add(ScheduleStep.parse(unusual("round", round.choices())));
            steps.addAll(round.steps());
        }
        int count = script.body().size();
        List<String> lines = new ArrayList<>();
        lines.add((count < stepsBefore ? "shrunk from " + stepsBefore + " steps to " + count : "steps: " + count) + ", "
                + rate + ":");
        Optional.of(unusual("  settings", script.settings()))
                .filter(line -> line.contains("="))
                .ifPresent(lines::add);
        int allLines = steps.size();
        if (allLines - 1 > maxSteps) steps.removeIf(StepSyntax::isInBackground);
        int hidden = steps.size() - 1 > maxSteps ? steps.size() - maxSteps : 0;
        if (hidden > 0) lines.add(omission(steps.subList(0, hidden)));
        lines.addAll(linesOf(steps.subList(hidden, steps.size())));
        if (allLines > steps.size())
            lines.add("  (faults in the background, also in the case: " + (allLines - steps.size()) + ")");
        script.repetition().step().ifPresent(step -> lines.add("  " + step));
        Story story = occurrence.story();
        story.of(StoryEvent.Kind.FAILPOINT).stream()
                .filter(event -> event.atMs() >= story.roundMs())
                .map(StoryEvent::text)
                .filter(text -> !text.startsWith(StoryEvent.TRIGGER))
                .distinct()
                .forEach(lines::add);
        lines.addAll(remarks);
        return lines;
    }

    /** In a long list, a series of waits takes one line, so that the faults stand out. */
    private static List<String> linesOf(List<ScheduleStep> steps) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < steps.size(); ) {
            int waits =
                    (int) steps.stream().skip(i).takeWhile(Reproduction::isWait).count();
            boolean folds = steps.size() - 1 > MAX_STEPS_SHOWN && waits > MAX_WAITS_SHOWN;
            lines.add(
                    folds
                            ? "  (" + waits + " steps that wait or recover)"
                            : "  " + shown(steps.get(i).toString()));
            i += folds ? waits : 1;
        }
        return lines;
    }

    private static boolean isWait(ScheduleStep step) {
        return Set.of("wait", "await", "recover").contains(step.name());
    }

    /** The cause, and at a stall the last status of each node. */
    List<String> diagnosis() {
        Stream<String> statuses = occurrence.story().of(StoryEvent.Kind.STATUS).stream()
                .map(status -> status.source() + ": " + status.text());
        return Stream.concat(cause.stream(), statuses).toList();
    }

    /** The summary with fewer steps, for the console. */
    List<String> shortSummary(int stepsBefore) {
        return summary(stepsBefore, MAX_STEPS_SHOWN);
    }

    /** A preemption may list a hundred functions. The finding's case has the whole step. */
    static String shown(String step) {
        return StringUtils.abbreviateMiddle(step, " … ", MAX_STEP_CHARS);
    }

    private static String omission(List<ScheduleStep> hidden) {
        Set<String> faults = new TreeSet<>(StepSyntax.faultsOf(hidden));
        faults.remove("round");
        String named = faults.isEmpty() ? "" : ", with " + String.join(", ", faults) + ",";
        return "  (" + hidden.size() + " earlier lines" + named + " are in the case)";
    }

    private String unusual(String step, Map<String, String> choices) {
        return new TreeMap<>(choices)
                .entrySet().stream()
                        .filter(it ->
                                !it.getValue().equals(occurrence.defaults().get(it.getKey())))
                        .map(it -> " " + it)
                        .collect(Collectors.joining("", step, ""));
    }
}
