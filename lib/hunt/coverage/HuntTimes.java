package hunt.coverage;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import kit.Case;

/** The time budgets of a hunt. */
public record HuntTimes(Case c) {
    private static final Duration DEFAULT_TIME = Duration.ofMinutes(1);
    private static final Duration DEFAULT_SHRINK_TIME = Duration.ofMinutes(3);

    /** The findings of the corpus get a part of the time on top. */
    private static final int TIME_PER_REPLAY_TIME = 3;

    public long searchMs() {
        return c.options().log().searchTime().orElse(DEFAULT_TIME).toMillis();
    }

    public long corpusReplaysMs() {
        return searchMs() / TIME_PER_REPLAY_TIME;
    }

    public Duration shrinking() {
        return c.options().log().shrinkTime().orElse(DEFAULT_SHRINK_TIME);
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
