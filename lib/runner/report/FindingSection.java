package runner.report;

import static runner.report.Shown.html;

import fault.kinds.FaultKinds;
import hunt.finding.Edits;
import hunt.finding.SavedFinding;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import runner.FirstScreen;

/** A finding of a hunt in the HTML report: its steps, a lane for each node, and the logs, on the time of day. */
final class FindingSection {
    private static final int LOG_COLOURS = 6;
    private static final int MARGIN_MS = 300;
    private static final String LEGEND =
            "<i class=\"up\"></i>leader<i class=\"hatched\"></i>fault<i class=\"paused\"></i>action<i"
                    + " class=\"p99\"></i>operation<i class=\"point\"></i>failpoint, power loss";

    private static final String LEGEND_OF_DETAILS =
            "<i class=\"decisive\"></i>decisive moment<i class=\"message\"></i>message<i class=\"held-thread\"></i>held"
                    + " thread";

    private final Story story;
    private final long startMs;
    private final long midnightMs;
    private final Lanes lanes;

    private FindingSection(Story story) {
        this.story = story;
        startMs = story.startMs();
        midnightMs = startMs - story.timeOfDay(startMs).toNanoOfDay() / 1_000_000;
        lanes = new Lanes(startMs - midnightMs, story.endMs() - midnightMs);
    }

    static String of(FirstScreen screen, String links) {
        SavedFinding finding = screen.finding();
        Story story = finding.sighting().story();
        String guarantee = Stream.concat(Stream.of(screen.expectation()), screen.guarantees().stream())
                .collect(Collectors.joining(" "));
        List<String> cause = finding.recipe().cause();
        return "<h3 class=\"finding\">%s<small>%s · %s</small></h3><p>%s</p>"
                        .formatted(html(screen.title()), html(screen.check()), links, html(guarantee))
                + "<pre class=\"recipe\">"
                + html(String.join("\n", finding.recipe().summary())) + "</pre>"
                + forms(finding.recipe().summary())
                + (cause.isEmpty() ? "" : "<pre class=\"recipe cause\">" + html(String.join("\n", cause)) + "</pre>")
                + "<pre class=\"reason FAIL\">" + html(finding.sighting().counterexample()) + "</pre>"
                + "<p>To replay it from its archive: <code>" + html(screen.replayCommand()) + "</code></p>"
                + remarks(finding.sighting())
                + (story.equals(Story.OF_CRASH_STATE)
                        ? ""
                        : new SequenceDiagram(story).asHtml() + new FindingSection(story).draw());
    }

    /** Names the arguments of the faults among these steps, such as {@code latency NODE MS}. */
    private static String forms(List<String> steps) {
        String forms = steps.stream()
                .map(step -> step.strip().replaceFirst("^optional ", ""))
                .flatMap(step -> FaultKinds.find(StringUtils.substringBefore(step, " ")).stream())
                .map(kind -> kind.description().syntax())
                .filter(syntax -> !syntax.parameters().isEmpty())
                .map(syntax -> "<code>" + html(syntax.usage()) + "</code>")
                .distinct()
                .collect(Collectors.joining(", "));
        return forms.isEmpty() ? "" : "<p class=\"forms left\">Arguments: " + forms + "</p>";
    }

    private static String remarks(SavedFinding.Sighting sighting) {
        String source = sighting.fromReplay()
                ? "This occurrence is from a replay of these steps, with the files " + sighting.cluster()
                        + "-*. The failed check below shows the first occurrence."
                : "";
        return Stream.of(sighting.withoutProbes().explanation(), source)
                .filter(text -> !text.isEmpty())
                .map(text -> "<p>" + html(text) + "</p>")
                .collect(Collectors.joining());
    }

    /** Without a decisive moment, an earlier operation on the key goes before the last fault. */
    private long focusMs() {
        if (!story.of(StoryEvent.Kind.DECISIVE).isEmpty()) return story.turningPointMs();
        long earliestMs = story.of(StoryEvent.Kind.OPERATION).stream()
                .mapToLong(StoryEvent::atMs)
                .reduce(story.turningPointMs(), Math::min);
        return earliestMs == story.endMs() ? startMs : earliestMs;
    }

    /** The span around a decisive moment. Without one, it lasts to the finding. */
    private Edits.Period opening(long focusMs) {
        boolean isDecisive = !story.of(StoryEvent.Kind.DECISIVE).isEmpty();
        long toMs = isDecisive ? Math.min(story.endMs(), focusMs + MARGIN_MS) : story.endMs();
        return new Edits.Period(Math.max(startMs, focusMs - MARGIN_MS), toMs);
    }

    private String draw() {
        for (int node : story.nodes())
            lanes.row(
                    "n" + node,
                    () -> story.events().stream()
                            .filter(event -> event.nodes().contains(node) || event.kind() == StoryEvent.Kind.DECISIVE)
                            .sorted(Comparator.comparing(StoryEvent::kind))
                            .forEach(this::draw));
        long focusMs = focusMs();
        Edits.Period opening = opening(focusMs);
        String legend = story.of(StoryEvent.Kind.THREAD).isEmpty() ? LEGEND : LEGEND + LEGEND_OF_DETAILS;
        String timeline = lanes.html(ms -> story.clock(midnightMs + ms).replaceFirst("\\.?0{1,3}$", ""), legend);
        String log = story.events().stream()
                .filter(event -> event.untilMs() >= startMs || event.kind() == StoryEvent.Kind.NEW_LOG)
                .filter(event -> !event.kind().isOfPassingRun())
                .map(this::line)
                .collect(Collectors.joining());
        return """
            <div class="body story" data-from="%s" data-to="%s" data-focus="%s">%s
            <div class="log" style="--source:5ch" tabindex="0" role="region" aria-label="Story and logs">%s</div></div>
            """.formatted(
                opening.fromMs() - midnightMs, opening.toMs() - midnightMs, focusMs - midnightMs, timeline, log);
    }

    private void draw(StoryEvent event) {
        long from = event.atMs() - midnightMs;
        long until = event.untilMs() - midnightMs;
        String title = story.clock(event.atMs()) + " " + story.describe(event);
        String label = lanes.percent(event.untilMs() - Math.max(startMs, event.atMs())) > 20
                ? StringUtils.substringBefore(event.text(), " ")
                : "";
        switch (event.kind()) {
            case LEADER -> lanes.bar("state up", from, until, 5, Lanes.ROW_PX - 10, title, "");
            case FAULT -> lanes.bar("fault", from, until, 2, Lanes.ROW_PX - 4, title, label);
            case BACKGROUND_FAULT -> lanes.tick("point", from, 1, title);
            case ACTION -> lanes.bar("paused", from, until, Lanes.ROW_PX - 7, 6, title, "");
            case FAILPOINT, DISK -> lanes.tick("point", from, 1, title);
            case OPERATION -> lanes.bar("operation", from, until, 8, Lanes.ROW_PX - 16, title, "");
            case DECISIVE -> lanes.tick("decisive", from, 0, title);
            case MESSAGE -> lanes.tick("message", from, 7, title);
            case HELD -> lanes.bar("held-thread", from, until, 1, 3, title, "");
            default -> {}
        }
    }

    private String line(StoryEvent event) {
        int colour = event.nodes().size() == 1 ? 1 + Math.floorMod(event.nodes().getFirst(), LOG_COLOURS) : 0;
        String style = switch (event.kind()) {
            case LOG -> "";
            case DECISIVE -> "decisive";
            case MESSAGE -> "message";
            case THREAD -> "thread";
            case OPERATION, FINDING -> "failed";
            default -> "event";
        };
        return "<p class=\"%s\" data-t=\"%s\"><time>%s</time><b class=\"s%s\">%s</b><span>%s</span></p>"
                .formatted(
                        style,
                        event.atMs() - midnightMs,
                        story.clock(event.atMs()),
                        colour,
                        event.source(),
                        html(story.describe(event)));
    }
}
