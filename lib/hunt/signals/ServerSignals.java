package hunt.signals;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import kit.Counterexample;
import kit.Symptom;
import kit.Unchecked;
import kit.text.Json;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/** Reads what servers say of their own bugs: the reports in their logs, and failed assertions. */
public final class ServerSignals {
    /** The check that fails for a report in a log. */
    public static final String REPORTS_NO_BUG = "server.reports-no-bug";
    /** The check that fails for a failed assertion. */
    public static final String ASSERTIONS_HOLD = "server.assertions-hold";

    /** Without cgo, the SDK fails this assertion of its own, to say that Antithesis gets no coverage. */
    private static final String NOTICE_OF_GO_SDK = "Go application under test compiled with CGO enabled";

    private static final int MAX_DETAIL_CHARS = 300;
    /** A line has several if threads write the object and its line end apart. */
    private static final Pattern ASSERTION = Pattern.compile("\"antithesis_assert\"\\s*:");

    private static final ObjectReader READER = Json.MAPPER
            .reader()
            .with(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final NewLines newLines = new NewLines();
    private boolean last;

    /** Makes later reads include a last line that has no line break. */
    void takeUnfinishedLines() {
        last = true;
    }

    /** The next read of a file that was emptied begins at its start. */
    public void forget(Path file) {
        newLines.forget(file);
    }

    /** The reports among the lines that the log has gained since the last call. */
    public List<Counterexample> newReports(String node, Path log) {
        var reports = new LogReports(node);
        newLines.read(log, last, reports::add);
        return reports.all();
    }

    /** The newly failed assertions of the Antithesis SDK. The listener learns of those that must hold only sometimes. */
    public List<Counterexample> newFailedAssertions(String node, Path file, BiConsumer<String, Boolean> reached) {
        List<Counterexample> failed = new ArrayList<>();
        newLines.read(file, last, line -> {
            for (JsonNode assertion : assertionsIn(line)) {
                if (assertion.path("message").asText().equals(NOTICE_OF_GO_SDK)) continue;
                String type = assertion.path("display_type").asText();
                boolean hit = assertion.path("hit").asBoolean();
                boolean holds = assertion.path("condition").asBoolean();
                if (assertion.path("must_hit").asBoolean())
                    reached.accept(assertion.path("message").asText(), hit && (holds || !type.equals("Sometimes")));
                if (hit && (type.equals("Unreachable") || (type.startsWith("Always") && !holds)))
                    failed.add(counterexample(node, assertion));
            }
        });
        return failed;
    }

    private static List<JsonNode> assertionsIn(String line) {
        return ASSERTION
                .matcher(line)
                .results()
                .map(key ->
                        Unchecked.orElse(Json.MAPPER.missingNode(), () -> READER.readTree(line.substring(key.end()))))
                .toList();
    }

    /** The SDK identifies an assertion by its message. */
    private static Counterexample counterexample(String node, JsonNode assertion) {
        String message = assertion.path("message").asText();
        String text = "%s failed %s '%s' at %s:%s with %s"
                .formatted(
                        node,
                        assertion.path("display_type").asText(),
                        message,
                        assertion.at("/location/file").asText(),
                        assertion.at("/location/begin_line").asText(),
                        StringUtils.abbreviate(
                                Secrets.mask(assertion.path("details").toString()), MAX_DETAIL_CHARS));
        return Symptom.of(message).onNode(node).shownBy(text);
    }
}
