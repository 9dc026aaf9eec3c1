package hunt.simulated.command;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.TextFile;

/** Reads what test frameworks print, however they were started. */
record TestOutput(String text) {
    /** The groups of each match, joined, name a test. */
    private static final List<Pattern> FAILED_TESTS = Stream.of(
                    // Go: a failure, the same with -json, and a timeout
                    "^[\\s\\x16]*--- FAIL: (\\S+)",
                    "^\\t+((?:Test|Example|Fuzz)\\S*) \\([\\dhms.]+\\)$",
                    // Rust
                    "^---- (\\S+) stdout ----$",
                    "^test (\\S+) (?:- should panic )?\\.\\.\\. FAILED$",
                    // pytest and unittest
                    "^(?:FAILED|ERROR) (\\S+\\.py::[^\\s\\[]+(?:\\[.*?])?)(?: - |$)",
                    "^(?:FAIL|ERROR): \\w+ \\(([\\w.]+)\\)",
                    // Node.js, with the reporters tap and spec
                    "^ *not ok \\d+ - (.+)\\n(?:.*\\n){1,4}? *failureType: '(?!subtestsFailed)",
                    "^test at .*\\n\u2716 (.+) \\([\\d.]+ms\\)$",
                    // JUnit's console, JUnit 4 and Surefire
                    "^ +MethodSource \\[className = '([^']+)', methodName = '([^']+)'",
                    "^\\d+\\) (?=\\S+?\\(([\\w.$]+)\\)$)([^\\s(]+)",
                    "^\\[ERROR] (\\S+) +(?:-- )?Time elapsed.*<<< (?:FAILURE|ERROR)!",
                    // GoogleTest
                    "^\\[  FAILED  ] (\\w\\S*\\.[^\\s,]+)")
            .map(expression -> Pattern.compile(expression, Pattern.MULTILINE))
            .toList();

    private static final Pattern RACE = Pattern.compile("^WARNING: (DATA RACE|ThreadSanitizer)", Pattern.MULTILINE);
    private static final String GO_TIMEOUT = "panic: test timed out after ";
    private static final Pattern NONE_PASSED = Pattern.compile(
            "testing: warning: no tests to run|^test result: ok\\. 0 passed|^[#\u2139] pass 0$"
                    + "|^\\[ +0 tests successful|^=* ?\\d+ (skipped|deselected).* in [\\d.]+s",
            Pattern.MULTILINE);
    private static final Pattern SOME_PASSED = Pattern.compile(
            "--- PASS| ns/op|^ok\\s+\\S+\\s+[\\d.]+s$|\\b[1-9]\\d* (passed|tests successful)|^[#\u2139] pass [1-9]",
            Pattern.MULTILINE);
    private static final Pattern READ_ONLY = Pattern.compile("(?im)^.*read-only file ?system.*$");
    private static final int SHOWN_LINES = 16;

    TestOutput {
        text = TextFile.plain(text);
    }

    /** A test of Go counts only without a failed subtest. */
    List<String> failedTests() {
        List<String> names = FAILED_TESTS.stream()
                .flatMap(pattern -> pattern.matcher(text).results())
                .map(match -> IntStream.rangeClosed(1, match.groupCount())
                        .mapToObj(match::group)
                        .collect(Collectors.joining(".")))
                .distinct()
                .toList();
        return names.stream()
                .filter(name -> names.stream().noneMatch(other -> other.startsWith(name + "/")))
                .toList();
    }

    boolean hasRaceReport() {
        return RACE.matcher(text).find();
    }

    /** Go names no example that has hung, and no test before release 1.20. */
    boolean hasTimedOut() {
        return text.contains(GO_TIMEOUT);
    }

    /** The first line with the message of {@code EROFS}. */
    Optional<String> refusedWrite() {
        return READ_ONLY
                .matcher(text)
                .results()
                .findFirst()
                .map(line -> line.group().strip());
    }

    boolean saysNoTestRan() {
        return NONE_PASSED.matcher(text).find() && !saysATestPassed();
    }

    boolean saysATestPassed() {
        return SOME_PASSED.matcher(text).find();
    }

    /** The lines from the report of this test on, or else the last ones. */
    String excerpt(String test) {
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        String word = test.replaceFirst(".*(::|\\.(?=\\w+$))", "");
        int from = IntStream.range(0, lines.size())
                .filter(i -> RACE.matcher(lines.get(i)).find()
                        || lines.get(i).startsWith(GO_TIMEOUT)
                        || (lines.get(i).contains(word) && lines.get(i).matches("\\s*(---|___|not ok|MethodSource).*")))
                .findFirst()
                .orElse(Math.max(0, lines.size() - SHOWN_LINES));
        return lines.stream().skip(from).limit(SHOWN_LINES).collect(Collectors.joining("\n"));
    }
}
