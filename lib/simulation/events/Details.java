package simulation.events;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reduces messages, paths and log lines to the parts that are equal on all nodes and in all runs. */
final class Details {
    private static final int MAX_WORDS = 20;
    /** Above it, the size of a message depends more on its data than on its type. */
    private static final long LARGE_MESSAGE_BYTES = 512;
    /** It leaves out numbers, times and ids, also hexadecimal ones that happen to have no digit. */
    private static final Pattern WORD = Pattern.compile("(?<![A-Za-z0-9])(?![a-f]{3,}\\b)[A-Za-z]{3,}+(?![0-9])");

    private static final Pattern NEW_ROLE = Pattern.compile("\\b(LEADING|FOLLOWING|LOOKING)\\s*$"
            + "|(?i)\\b(bec[ao]m|enter|transition|switch|chang|promot)\\w* (\\w+ ){0,2}"
            + "(leader|follower|(pre-?)?candidate|primary|master)\\b|\\bstep(s|ped|ping)? down\\b");

    private Details() {}

    static String ofMessage(long bytes) {
        return String.valueOf(Long.highestOneBit(Math.min(bytes, LARGE_MESSAGE_BYTES)));
    }

    static String ofFile(String path) {
        return wordsOf(path.substring(path.lastIndexOf('/') + 1));
    }

    static String wordsOf(String text) {
        return WORD.matcher(text)
                .results()
                .limit(MAX_WORDS)
                .map(MatchResult::group)
                .collect(Collectors.joining("-"));
    }

    static boolean announcesRole(String line) {
        return NEW_ROLE.matcher(line).find();
    }
}
