package hunt;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import kit.TextFile;
import kit.Unchecked;
import kit.text.Json;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/** Reads what servers say of their own bugs: panics, reports of race detectors and sanitizers, and failed assertions. */
public final class ServerSignals {
    /** SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE and SIGSEGV. No fault sends one of these. */
    private static final String CRASH_SIGNAL = "signal:? ([4-8]|11)\\b";

    private static final Pattern REPORT = Pattern.compile(String.join(
            "|",
            "panic: ",
            "fatal error: ",
            "WARNING: DATA RACE",
            ".{0,80}?http2?: panic serving ", // Go
            "thread '.*'( \\(\\d+\\))? panicked at ", // Rust
            "(==\\d+==)? ?(ERROR|WARNING): \\w+Sanitizer",
            "\\S+:\\d+:\\d+: runtime error: ", // C and C++
            "\\S+: \\S+:\\d+: .*Assertion .* failed",
            "TRAP: [Ff]ailed",
            ".*\\bPANIC:  ", // PostgreSQL
            ".*(terminated by|crashed by|exited on|(mysqld|mariadbd) got) " + CRASH_SIGNAL,
            "# A fatal error has been detected by the Java Runtime",
            "(Exception in thread .* )?java\\.lang\\.AssertionError"));
    private static final int LINES_SHOWN = 14;
    private static final int MAX_REPORTS = 3;
    private static final int MAX_LINE_CHARS = 300;

    private final NewLines newLines = new NewLines();

    /** The first reports among the lines that the log has gained since the last call. */
    public List<String> newReports(String node, Path log) {
        List<List<String>> reports = new ArrayList<>();
        newLines.forEach(log, whole -> {
            String line = TextFile.plain(StringUtils.abbreviate(Secrets.mask(whole), MAX_LINE_CHARS));
            if (!reports.isEmpty() && reports.getLast().size() < LINES_SHOWN)
                reports.getLast().add(line);
            else if (reports.size() < MAX_REPORTS && REPORT.matcher(line).lookingAt())
                reports.add(new ArrayList<>(List.of(line)));
        });
        return reports.stream()
                .map(lines -> node + " logged: " + String.join("\n    | ", lines))
                .toList();
    }

    /** The newly failed assertions of the Antithesis SDK. The listener learns of those that must hold only sometimes. */
    List<String> newFailedAssertions(String node, Path file, BiConsumer<String, Boolean> reached) {
        List<String> failed = new ArrayList<>();
        newLines.forEach(file, line -> {
            JsonNode assertion = Unchecked.orElse(Json.MAPPER.missingNode(), () -> Json.MAPPER.readTree(line))
                    .path("antithesis_assert");
            String type = assertion.path("display_type").asText();
            String message = assertion.path("message").asText();
            boolean hit = assertion.path("hit").asBoolean();
            boolean holds = assertion.path("condition").asBoolean();
            if (assertion.path("must_hit").asBoolean())
                reached.accept(message, hit && (holds || !type.equals("Sometimes")));
            if (hit && (type.equals("Unreachable") || (type.startsWith("Always") && !holds)))
                failed.add("%s failed %s '%s' at %s:%s with %s"
                        .formatted(
                                node,
                                type,
                                message,
                                assertion.at("/location/file").asText(),
                                assertion.at("/location/begin_line").asText(),
                                StringUtils.abbreviate(
                                        Secrets.mask(assertion.path("details").toString()), MAX_LINE_CHARS)));
        });
        return failed;
    }
}
