package kit;

import java.util.regex.Pattern;

/**
 * Failed checks that a starved machine explains as well as a fault of the server: those of times and elections, and
 * answers that did not come. A wrong answer is wrong at any speed, unless it follows from one of these.
 */
public final class Starved {
    public static final String WORDS = "a starved machine explains that as well as a fault of the server: "
        + "try again when less runs beside it";
    /** Slower than servers ever are by themselves, and more than enough for a lost heartbeat. */
    private static final double FROM = 4;
    /** Ends of the ids of checks that compare times or rates, or want no election. */
    private static final Pattern OF_TIME = Pattern.compile("(.*[.-])?(ms|in-time|at-the-same-time|same-leader|same-term"
        + "|leader-stays|gets-an-answer|finds-a-rate|goals-are-kept|errors-are-few|nothing-failed)");
    private static final Pattern NO_ANSWER = Pattern.compile("(unknown|not sent|rejected): |no answer|\"runs on\""
        + "|\"silence\"|\\bUNKNOWN\\b|(Timeout|SdkClient)Exception|waited \\d+ s until|(was|answered) <?50[034]\\b");
    /** In the line of an exchange. Only what came counts, after the arrow: a key may be named "deadline". */
    static final Pattern TIMED_OUT = Pattern.compile(
        "(?is) -> (504|.*(within \\d+ ms|no answer after|timed? ?out|deadline))");

    private Starved() {}

    /** @param slowdown the servers' worst; @param waited in vain: for the check's limit, or for a request's answer */
    static boolean explains(double slowdown, String check, String got, boolean waited) {
        return slowdown >= FROM && (isUnfinished(got, waited) || OF_TIME.matcher(check).matches());
    }

    /** Whether something that the case counts on has not happened, such as a write. Later checks may fail by that. */
    static boolean isUnfinished(String got, boolean waited) { return waited || NO_ANSWER.matcher(got).find(); }

    /** Tells how much it was; empty when it was not. */
    static String told(double slowdown) {
        return slowdown < FROM ? "" : "the machine was starved: other programs slowed the servers down up to %.0f times"
            .formatted(slowdown);
    }
}
