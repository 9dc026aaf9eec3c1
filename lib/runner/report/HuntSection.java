package runner.report;

import static runner.report.Shown.html;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kit.text.Json;

/** What a hunt covered, and its throughput and latency under the bands of its faults. */
final class HuntSection {
    private static final int HEIGHT_PX = 80;
    private static final int LABEL_PX = 16;
    private static final String LEGEND =
            "<p class=\"legend\">latency:<i class=\"p50\"></i>p50<i class=\"p99\"></i>p99<i class=\"max\"></i>max"
                    + "<i class=\"wrong\"></i>failed requests<i class=\"hatched\"></i>fault</p>\n";

    private HuntSection() {}

    static String of(Path folder) {
        JsonNode hunt = Json.orMissing(folder.resolve("hunt.json"));
        JsonNode slices = hunt.path("slices");
        boolean hadRequests = !slices.path("right").isEmpty();
        if (!hadRequests && !hunt.has("crashStates") && !hunt.has("simulation")) return "";
        dropSetUp(slices);
        var page = new StringBuilder("<h3>Hunt</h3>");
        if (hadRequests)
            page.append(throughput(slices))
                    .append(LoadChart.over(bands(slices), hunt))
                    .append(LEGEND);
        page.append("<dl class=\"covered\">");
        hunt.path("summary")
                .properties()
                .forEach(line -> page.append("<dt>" + html(line.getKey()) + "</dt><dd class=\"plain\">"
                        + html(line.getValue().asText()) + "</dd>"));
        return page.append("</dl>").append(FunctionSection.of(folder)).toString();
    }

    /** Removes the slices before the first request or fault, apart from the last of all. */
    private static void dropSetUp(JsonNode slices) {
        while (slices.path("right").size() > 1
                && slices.at("/right/0").asLong() + slices.at("/wrong/0").asLong() == 0
                && slices.at("/faults/0").asText().isEmpty()) {
            for (JsonNode series : slices) if (series instanceof ArrayNode values) values.remove(0);
        }
    }

    private static String throughput(JsonNode slices) {
        double[] rates = Json.values(slices.path("right"))
                .mapToDouble(count ->
                        1000 * count.asDouble() / slices.path("sliceMs").asDouble())
                .toArray();
        double peak = Math.max(1, Arrays.stream(rates).max().orElse(0));
        String path = IntStream.range(0, rates.length)
                .mapToObj(i -> String.format(
                        Locale.ROOT, "%d.5 %.1f", i, HEIGHT_PX - 1 - (HEIGHT_PX - LABEL_PX) * rates[i] / peak))
                .collect(Collectors.joining("L", "M", ""));
        return """
            <div class="load"><svg width="100%%" height="%1$s" role="img" aria-label="Throughput over the hunt">%2$s
            <svg viewBox="0 0 %3$s %1$s" preserveAspectRatio="none">
            <path class="p50" vector-effect="non-scaling-stroke" d="%4$s"/></svg>
            <text x="4" y="12">throughput, up to %5$s operations/s</text></svg></div>
            """.formatted(HEIGHT_PX, bands(slices), rates.length, path, Math.round(peak));
    }

    /** One band for each stretch of slices with the same faults. */
    private static String bands(JsonNode slices) {
        List<String> faults =
                Json.values(slices.path("faults")).map(JsonNode::asText).toList();
        var svg = new StringBuilder();
        int from = 0;
        for (int to = 1; to <= faults.size(); to++) {
            if (to < faults.size() && faults.get(to).equals(faults.get(from))) continue;
            if (!faults.get(from).isEmpty())
                svg.append(String.format(
                        Locale.ROOT,
                        "<g class=\"phase fault\"><rect x=\"%.2f%%\" width=\"%.2f%%\""
                                + " height=\"100%%\"><title>%s</title></rect></g>",
                        100.0 * from / faults.size(),
                        100.0 * (to - from) / faults.size(),
                        html(faults.get(from))));
            from = to;
        }
        return svg.toString();
    }
}
