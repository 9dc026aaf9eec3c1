package hunt.signals;

import cluster.CrashMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.Counterexample;
import kit.Symptom;
import kit.TextFile;
import kit.text.Secrets;
import kit.text.StableCause;
import org.apache.commons.lang3.StringUtils;

/** Finds panics and the reports of race detectors and sanitizers in the lines of one log. */
final class LogReports {
    /** SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE and SIGSEGV. No fault sends one of these. */
    private static final String CRASH_SIGNAL = "signal:? ([4-8]|11)\\b";

    /** Buffered output or a logger's prefix may precede a report on its line. */
    private static final Pattern ANYWHERE = Pattern.compile(String.join(
            "|",
            "WARNING: DATA RACE",
            "http2?: panic serving ",
            "panic: runtime error: ", // Go
            "thread '[^']*'( \\(\\d+\\))? panicked at ", // Rust
            "(ERROR|WARNING): \\w+Sanitizer",
            "(?<=\\d: )runtime error: (?<=:\\d{1,7}:\\d{1,5}: runtime error: )", // C and C++
            "Assertion (?<=: Assertion )[`'‘].* failed",
            "TRAP: (failed Assert|FailedAssertion)",
            "PANIC:  (?<![A-Z_]PANIC:  )", // PostgreSQL
            "(terminated by|crashed by|exited on|(mysqld|mariadbd) got) " + CRASH_SIGNAL,
            "# A fatal error has been detected by the Java Runtime",
            "java\\.lang\\.AssertionError(?<=(\" |Caused by: )java\\.lang\\.AssertionError)"));

    /** A time, a tag in brackets, or a supervisor's name for the process. */
    private static final String PREFIX =
            "(?:(?:\\d[\\d/:.,TZ+-]*|\\[[^\\]]{1,60}]|[\\w.-]+ +\\||[\\w.-]+\\[\\d+]:) +){0,5}";

    /** These words are also part of harmless sentences. */
    private static final Pattern AT_START = Pattern.compile(PREFIX
            + "(?=panic: |fatal error: |TRAP: [Ff]ailed|java\\.lang\\.AssertionError|\\S+: \\S+:\\d+:"
            + " .*Assertion [^`'‘].* failed)");

    /** Elsewhere in a line they count if Go's stack dump follows. */
    private static final Pattern BEFORE_STACKS = Pattern.compile("panic: |fatal error: ");

    private static final Pattern STACKS = Pattern.compile("goroutine \\d+ .*\\[running");

    /** Each report has one of these. The search for them is many times faster than that for the patterns. */
    private static final List<String> WORDS =
            List.of("anic", "PANIC", "runtime error", "fatal error", "RACE", "Sanitizer", "Assert", "TRAP", "signal");

    private static final int LINES_BEFORE_STACKS = 5;
    private static final int LINES_SHOWN = 14;
    private static final int MAX_REPORTS = 10_000;
    private static final int MAX_SIMILAR_REPORTS = 1000;
    private static final int MAX_LINE_CHARS = 300;
    private static final int MAX_PREFIX_CHARS = 120;

    private final String node;
    private final Set<Counterexample> reports = new LinkedHashSet<>();
    private final Set<List<String>> forms = new HashSet<>();
    private final List<String> lines = new ArrayList<>();
    private String prefix = "";
    private boolean confirmed;

    LogReports(String node) {
        this.node = node;
    }

    void add(String raw) {
        if (lines.isEmpty() && WORDS.stream().noneMatch(raw::contains)) return;
        String line = TextFile.plain(Secrets.maskIdentifier(raw)).replace("\0", "");
        if (beginsReport(line) || lines.isEmpty()) return;
        confirmed |= lines.size() <= LINES_BEFORE_STACKS && STACKS.matcher(line).find();
        lines.add(StringUtils.abbreviate(Secrets.mask(line), MAX_LINE_CHARS));
        if (lines.size() == LINES_SHOWN) endReport();
    }

    private boolean beginsReport(String line) {
        if (!lines.isEmpty() && confirmed && line.startsWith("\t")) return false; // Go indents a repeated panic
        Matcher match = AT_START.matcher(line);
        if (match.lookingAt()) beginReport(line, match.end(), true);
        else if (match.usePattern(ANYWHERE).find(0)) beginReport(line, match.start(), true);
        else if (match.usePattern(BEFORE_STACKS).find(0)) beginReport(line, match.start(), false);
        else return false;
        return true;
    }

    private void beginReport(String line, int start, boolean certain) {
        endReport();
        prefix = StringUtils.right(Secrets.mask(line.substring(0, start)), MAX_PREFIX_CHARS);
        lines.add(StringUtils.abbreviate(Secrets.mask(line.substring(start)), MAX_LINE_CHARS));
        confirmed = certain;
    }

    private void endReport() {
        if (confirmed && !lines.isEmpty() && reports.size() < MAX_REPORTS) keepReport();
        lines.clear();
    }

    /** A ledger may tell reports apart by a number or a source file, so similar ones are dropped only in a flood. */
    private void keepReport() {
        boolean hasNewForm = forms.add(lines.stream().map(StableCause::of).toList());
        if (!hasNewForm && reports.size() >= MAX_SIMILAR_REPORTS) return;
        reports.add(Symptom.NONE
                .onNode(node)
                .causedBy(CrashMessage.startingAt(lines, 0))
                .shownBy(node + " logged: " + prefix + String.join("\n    | ", lines)));
    }

    /** Repetitions are left out. */
    List<Counterexample> all() {
        endReport();
        return List.copyOf(reports);
    }
}
