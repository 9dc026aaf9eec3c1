package cluster;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads from saved {@link Stacks} which goroutines and Java threads wait for a lock, or to send on a channel. Idle ones
 * wait in other ways, and a server has hundreds of those.
 */
final class BlockedThreads {
    private static final int FRAMES = 3;
    private static final int MAX_PLACES = 3;
    private static final Pattern END_OF_THREAD = Pattern.compile("\\R{2}");

    private static final List<Format> FORMATS = List.of(
            new Format(
                    "a goroutine",
                    Pattern.compile("(?m)^goroutine .*\\[(chan send|sync\\.(?:RW)?Mutex\\.R?Lock)"),
                    Pattern.compile(
                            "(?m)^(?!runtime\\.|sync\\.|internal/)(?:\\S*/)?(\\S+)\\(.*\\)\\R\\t\\S*/(\\S+:\\d+)")),
            new Format(
                    "a Java thread",
                    Pattern.compile("- (?:waiting to lock|parking to wait for(?=.*Lock\\$))\\s+<\\w+> \\(a (\\S+)\\)"),
                    Pattern.compile("\\tat (?!java\\.|jdk\\.)\\S*\\.(\\S+\\.\\S+)\\((.*)\\)")));

    /**
     * The dump of one runtime.
     *
     * @param blocked its group is the reason
     * @param frame its groups are a function outside the runtime, and a source line
     */
    private record Format(String thread, Pattern blocked, Pattern frame) {
        Optional<String> describe(String stack) {
            Matcher reason = blocked.matcher(stack);
            if (!reason.find()) return Optional.empty();
            return Optional.of(frame.matcher(stack)
                    .results()
                    .limit(FRAMES)
                    .map(it -> it.group(1) + " (" + it.group(2) + ")")
                    .collect(Collectors.joining(" < ", thread + " is blocked on " + reason.group(1) + ", at ", "")));
        }
    }

    private BlockedThreads() {}

    /** One line for the threads that are blocked at one place. */
    static List<String> in(String stacks) {
        Multiset<String> places = END_OF_THREAD
                .splitAsStream(stacks)
                .flatMap(BlockedThreads::describe)
                .collect(Collectors.toCollection(LinkedHashMultiset::create));
        return places.entrySet().stream()
                .limit(MAX_PLACES)
                .map(it -> it.getElement() + (it.getCount() == 1 ? "" : "; so are " + (it.getCount() - 1) + " more"))
                .toList();
    }

    private static Stream<String> describe(String stack) {
        return FORMATS.stream().flatMap(format -> format.describe(stack).stream());
    }
}
