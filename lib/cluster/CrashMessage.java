package cluster;

import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the line of a log that says why a server gave up. A long stack trace often follows it. */
public final class CrashMessage {
    private static final Pattern MESSAGE = Pattern.compile("\\b(panic|PANIC|fatal|FATAL|Fatal)\\b(?![(.])"
            + "|panicked at |Assertion .* failed|\\w(Exception|Error)(:|$)");
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at |File |raise |/|\\d+: )");

    private CrashMessage() {}

    /** The index of the last such line. */
    public static OptionalInt indexIn(List<String> lines) {
        return IntStream.range(0, lines.size())
                .filter(i -> MESSAGE.matcher(lines.get(i)).find()
                        && !STACK_FRAME.matcher(lines.get(i)).lookingAt())
                .max();
    }
}
