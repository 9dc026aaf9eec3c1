package runner.report;

import static runner.report.Shown.html;

import hunt.finding.Sequence;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/** Draws the decisive moment of a story with a column for each node, as HTML or for Mermaid. */
record SequenceDiagram(Story story) {
    private static final int MAX_LABEL_CHARS = 90;
    private static final int MAX_MERMAID_CHARS = 60;
    /** The escapes of unprintable bytes in a message. The story's lanes show them. */
    private static final Pattern BINARY = Pattern.compile("(\\\\\\p{XDigit}{2})+");

    /** The passing run opens beside the failing one. */
    String asHtml() {
        Sequence passing = Sequence.ofPassingRun(story);
        String beside = passing.rows().isEmpty()
                ? ""
                : "<details><summary>The nearest passing run</summary>" + grid(passing, "The passing run")
                        + "</details>";
        return "<div class=\"sequences\"><div><p>The failing run</p>%s</div>%s</div>"
                .formatted(grid(Sequence.of(story), "The failing run"), beside);
    }

    /** Each node has two columns of the grid, so that an arrow can begin between them, on its line. */
    private String grid(Sequence sequence, String name) {
        var cells = new StringBuilder();
        int rows = sequence.rows().size();
        for (int node : sequence.nodes()) {
            int line = lineOf(node);
            cells.append("<b style=\"grid-area:1/%d/2/%d\">n%d</b>".formatted(line - 1, line + 1, node));
            cells.append("<i style=\"grid-area:2/%d/%d/%d\"></i>".formatted(line, rows + 2, line + 1));
        }
        for (int i = 0; i < rows; i++) cells.append(row(sequence.rows().get(i), i + 2));
        return "<div class=\"sequence\" role=\"group\" aria-label=\"%s\" style=\"--halves:%d\">%s</div>"
                .formatted(name, 2 * sequence.nodes().size(), cells);
    }

    /** The grid line in the middle of a node's columns. The times have the first column. */
    private int lineOf(int node) {
        return 2 * Math.max(0, story.nodes().indexOf(node)) + 3;
    }

    private String row(Sequence.Row row, int number) {
        StoryEvent event = row.event();
        List<Integer> lines = columnsOf(event).stream().map(this::lineOf).toList();
        int margin = row.isMessage() ? 0 : 1;
        int from = lines.stream().min(Integer::compare).orElseThrow() - margin;
        int to = lines.stream().max(Integer::compare).orElseThrow() + margin;
        String text = label(row);
        return "<time style=\"grid-row:%d\">%s</time><p class=\"%s\" style=\"grid-area:%d/%d/auto/%d\" title=\"%s\">%s</p>"
                .formatted(
                        number,
                        story.clock(event.atMs()),
                        styleOf(row, lines),
                        number,
                        from,
                        to,
                        html(event.source() + " " + text),
                        html(StringUtils.abbreviate(text, "…", MAX_LABEL_CHARS)));
    }

    private static String styleOf(Sequence.Row row, List<Integer> lines) {
        if (row.isMessage()) return lines.getFirst() < lines.getLast() ? "arrow rightward" : "arrow leftward";
        return switch (row.event().kind()) {
            case DECISIVE, FINDING -> "note decisive";
            case FAULT, FAILPOINT, DISK, HELD -> "note injected";
            default -> "note";
        };
    }

    private List<Integer> columnsOf(StoryEvent event) {
        return event.nodes().isEmpty() ? story.nodes() : event.nodes();
    }

    private String label(Sequence.Row row) {
        if (!row.isMessage()) return story.describe(row.event());
        return (row.further() == 0 ? "" : (row.further() + 1) + "× ")
                + BINARY.matcher(row.event().text()).replaceAll("·");
    }

    /** GitHub and GitLab draw it. */
    String asMermaid() {
        var text = new StringBuilder("```mermaid\nsequenceDiagram\n");
        story.nodes()
                .forEach(node -> text.append("    participant n").append(node).append('\n'));
        for (Sequence.Row row : Sequence.of(story).rows()) {
            List<Integer> nodes = columnsOf(row.event());
            String start = row.isMessage() ? "n%d->>n%d" : nodes.size() == 1 ? "Note over n%d" : "Note over n%d,n%d";
            String label = StringUtils.abbreviate(label(row), "…", MAX_MERMAID_CHARS);
            text.append("    %s: %s %s\n"
                    .formatted(
                            start.formatted(nodes.getFirst(), nodes.getLast()),
                            story.clock(row.event().atMs()),
                            asEntities(label)));
        }
        return text + "```\n";
    }

    /** A server's text must not end the statement, or become markup. */
    private static String asEntities(String text) {
        return text.codePoints()
                .mapToObj(it -> Character.isLetterOrDigit(it) || " .,=+-…:/()[]_@*×·".indexOf(it) >= 0
                        ? Character.toString(it)
                        : "#" + it + ";")
                .collect(Collectors.joining());
    }
}
