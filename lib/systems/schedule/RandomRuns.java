package systems.schedule;

import static org.hamcrest.Matchers.is;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import kit.Case;
import search.FaultSchedule;
import search.Search;
import search.Trial;

/**
 * Random runs for clusters with a quorum, which are judged after each step (docs/reference/runner.md#random-runs). The
 * first that fails is the last one. A hunt has more faults, for every kind of server.
 */
public final class RandomRuns {
    private static final String SEED_PROFILE = "seed";
    private static final Duration LONGEST = Duration.ofDays(1);
    private static final Duration SHORT = Duration.ofSeconds(40);
    private final Case c;
    private final int usual;
    /** Draws the schedule of a seed. */
    private final LongFunction<Schedule> drawing;

    private final Duration shrinking;

    /** @param usual number of runs, unless {@code --runs} says another */
    public RandomRuns(Case c, Alphabet alphabet, int usual) {
        Alphabet used = c.options().profile().equals(SEED_PROFILE) ? Alphabet.SEED : alphabet;
        this(c, usual, LONGEST, seed -> Schedule.drawn(seed, used, c.options().maxNodes()));
    }

    /** Runs of requests, which are made smaller within the time of an ordinary case. */
    public RandomRuns(Case c, Vocabulary vocabulary, int usual) {
        this(c, usual, SHORT, vocabulary::drawn);
    }

    RandomRuns(Case c, int usual, Duration shrinking, LongFunction<Schedule> drawing) {
        this.shrinking = shrinking;
        this.c = c;
        this.drawing = drawing;
        this.usual = usual;
    }

    /** @param body follows one of them, with checks */
    public void each(Consumer<RandomRun> body) {
        var search = new Search(c, Schedule.RULES, shrinking);
        int number = 0;
        for (Schedule schedule : schedules()) {
            number++;
            c.note("run " + number + ": " + schedule);
            String title = "run " + number + ", seed " + schedule.seed() + ": " + schedule.nodes() + " nodes, "
                    + schedule.steps().size() + " steps";
            if (!search.run(
                    title, new Trial("run" + number, schedule.stored()), trial -> body.accept(new RandomRun(trial))))
                return;
        }
        search.conclude();
    }

    /** The smallest clusters first: what they show needs no larger ones. */
    private List<Schedule> schedules() {
        Optional<Schedule> given = FaultSchedule.replayed(c).map(Schedule::of);
        int count = c.options().log().runs().orElse(given.isPresent() ? 1 : usual);
        if (given.isPresent()) return Collections.nCopies(count, given.get());
        List<Schedule> drawn = LongStream.range(0, count)
                .map(i -> c.seed() + i)
                .mapToObj(drawing)
                .sorted(Comparator.comparingInt(Schedule::nodes))
                .toList();
        for (Schedule s : drawn)
            c.check(
                    "schedule.is-a-function-of-its-seed",
                    drawing.apply(s.seed()).toString(),
                    is(s.toString()));
        return drawn;
    }
}
