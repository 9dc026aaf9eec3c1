package history.transactions;

import static history.Drawing.escaped;

import history.Drawing;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Transactions below each other, with a numbered arrow to whom each must come before and the sentences of these numbers below: a fragment of
 * HTML with its own style, which takes the colours of the page around it.
 */
record Picture(String name, Explanation tale, List<Arrow> arrows) {
    private static final int ROW_PX = 52;
    private static final int BOW_PX = 46;

    /** From one row to another. */
    record Arrow(int from, int to) {}

    /**
     * @param before what must be known first
     * @param steps a sentence for each arrow
     */
    String html(List<String> before, List<String> steps, String end) {
        var who = new StringBuilder();
        for (int t : tale.told)
            who.append("<div><b>%s</b><code>%s</code><small>%s</small></div>\n"
                    .formatted(tale.name(t), escaped(tale.introduced(t)), escaped(tale.circumstances(t))));
        var ways = new StringBuilder();
        for (int i = 0; i < arrows.size(); i++) ways.append(arrow(i + 1, arrows.get(i)));
        return """
            <figure class="txn">
            %s<figcaption>%s</figcaption>
            <div class="rows"><div class="who">
            %s</div><svg width="200" height="%d" role="img" aria-label="Which transaction must come before which">
            %s</svg></div>
            %s<ol>
            %s</ol>
            <p>%s</p>
            </figure>
            """.formatted(
                        Drawing.STYLE,
                        escaped(name),
                        who,
                        tale.told.size() * ROW_PX,
                        ways,
                        each("p", before),
                        each("li", steps),
                        escaped(end));
    }

    private static String each(String tag, List<String> texts) {
        return texts.stream()
                .map(text -> "<" + tag + ">" + escaped(text) + "</" + tag + ">\n")
                .collect(Collectors.joining());
    }

    /** A bow on the right of the rows, the wider the farther it goes. Ways down begin a little lower than ways up end, so that they stay apart. */
    private static String arrow(int number, Arrow arrow) {
        int shift = arrow.to() > arrow.from() ? 8 : -8;
        int from = arrow.from() * ROW_PX + ROW_PX / 2 + shift;
        int to = arrow.to() * ROW_PX + ROW_PX / 2 - shift;
        int width = BOW_PX + 14 * Math.min(8, Math.abs(arrow.to() - arrow.from())) + (shift < 0 ? 34 : 0);
        return """
            <path class="way" d="M4 %d C%d %d %d %d 10 %d"/><path class="head" d="M4 %dl8 -4v8z"/><circle cx="%d" cy="%d" r="8"/><text x="%d" y="%d">%d</text>
            """.formatted(
                        from,
                        width,
                        from,
                        width,
                        to,
                        to,
                        to,
                        3 * width / 4 + 2,
                        (from + to) / 2,
                        3 * width / 4 + 2,
                        (from + to) / 2 + 4,
                        number);
    }
}
