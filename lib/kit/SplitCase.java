package kit;

import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;

/** Supports a case that is split into many simulated runs, and one outer case that adds up their {@link CaseTally}. */
public final class SplitCase {
    /** The machine's load excuses nothing in virtual time. */
    private static final double NO_SLOWDOWN = 1;

    private SplitCase() {}

    /** The body must heed signals and time limits by itself. The caller reports the result to the host. */
    public static Result runOuter(
            Repository repository, Options options, Case.Host host, long seed, Path runFolder, Case.Body body) {
        return new CaseRun(repository, host.header(), options, Optional.of(host), () -> NO_SLOWDOWN, seed, runFolder)
                .runUnwatched(body);
    }

    /** Gives one run its own {@link Case#random}. */
    public static void reseed(Case c, long seed) {
        c.run.random = new SplittableRandom(seed);
    }
}
