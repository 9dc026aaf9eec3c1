package hunt.coverage;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import kit.Case;

/** The time budgets of a hunt. */
public record HuntTimes(Case c) {
    private static final Duration DEFAULT_TIME = Duration.ofMinutes(1);
    private static final Duration DEFAULT_SHRINK_TIME = Duration.ofMinutes(3);

    /** The findings of the corpus get a part of the time on top. */
    private static final int TIME_PER_REPLAY_TIME = 3;

    /** The last of several back ends gets one part in so many of the time. */
    private static final int LAST_PHASE_SHARE = 4;

    public long searchMs() {
        return c.options().log().searchTime().orElse(DEFAULT_TIME).toMillis();
    }

    /** The time of one back end's search. The last one gets what the others have left, and at least its share. */
    public long phaseMs(boolean isLast, long spentMs) {
        long lastShareMs = searchMs() / LAST_PHASE_SHARE;
        return isLast ? Math.max(lastShareMs, searchMs() - spentMs) : searchMs() - lastShareMs;
    }

    public long corpusReplaysMs() {
        return searchMs() / TIME_PER_REPLAY_TIME;
    }

    public Duration shrinking() {
        return c.options().log().shrinkTime().orElse(DEFAULT_SHRINK_TIME);
    }

    /** What a user who has given {@code --minutes} must expect. */
    public Optional<String> forecast() {
        String shrinking =
                shrinking().isZero() ? "" : ", and up to " + shrinking().toSeconds() + " s to shrink the findings";
        return c.options()
                .log()
                .searchTime()
                .map(time -> "searching for " + time.toSeconds()
                        + " s; on top come the set-up, earlier findings, the end of the last round, diagnoses"
                        + shrinking);
    }

    /** The time until the case's limit. */
    public Duration left() {
        return c.options().limit(c.header()).minusMillis(c.elapsedMs());
    }

    /** Leaves a third of the time until the case's limit. */
    public Duration withinLimit(Duration wanted) {
        return Collections.min(List.of(left().multipliedBy(2).dividedBy(3), wanted));
    }
}
