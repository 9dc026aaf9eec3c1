package systems.own;

import static kit.FailureKind.safety;

import java.util.List;
import java.util.Locale;
import org.hamcrest.CustomTypeSafeMatcher;
import org.hamcrest.Description;
import org.hamcrest.Matcher;

/** One request of a history, from when it was asked until it was answered, in nanoseconds since the cluster began. */
public record Call(String client, String words, long asked, long answered) {
    private static final int ARGUMENTS_SHOWN = 2;

    public boolean precedes(Call other) {
        return answered < other.asked;
    }

    /** Shows why a promise is broken: a title, the requests as A, B and so on, and the conclusion. */
    public static String argument(String title, List<Call> calls, String conclusion) {
        var text = new StringBuilder(title + ":");
        char letter = 'A';
        for (Call call : calls)
            text.append(String.format(
                    Locale.ROOT,
                    "\n  %c  %.1f – %.1f ms  %s by %s",
                    letter++,
                    call.asked / 1e6,
                    call.answered / 1e6,
                    call.words,
                    call.client));
        return text + "\n  " + conclusion;
    }

    /** A matcher for a list of arguments that must be empty. It shows the first ones, and counts the rest. */
    public static Matcher<List<String>> noneAgainst(String promise) {
        return safety(new CustomTypeSafeMatcher<List<String>>(promise) {
            @Override
            protected boolean matchesSafely(List<String> arguments) {
                return arguments.isEmpty();
            }

            @Override
            protected void describeMismatchSafely(List<String> arguments, Description got) {
                int more = arguments.size() - ARGUMENTS_SHOWN;
                got.appendText(String.join(
                        "\n  ", arguments.stream().limit(ARGUMENTS_SHOWN).toList()));
                if (more > 0) got.appendText("\n  and " + more + " more");
            }
        });
    }
}
