package systems.published;

import static org.hamcrest.Matchers.is;

import java.util.Optional;
import java.util.concurrent.FutureTask;
import kit.Case;
import kit.Inconclusive;
import kit.Together;

/**
 * A release with a known bug, and one in which it is mended. That the same steps show it in the one and not in the other is what makes them believable
 * on a server of one's own.
 */
public record Releases(String affected, String fixed) {
    /** @param number of the try, by which its servers can be told from those of the others */
    public record Run(String release, int number) {
        /** For {@code named()} of a cluster. */
        public String name() {
            return "try" + number;
        }
    }

    /** What a user does and sees. */
    @FunctionalInterface
    public interface Steps {
        /** Returns what is wrong, in words; nothing where the bug does not show. */
        Optional<String> on(Run run);
    }

    /** Both are there before the first one runs. @throws kit.Skipped that says where to get what is missing */
    public Releases of(Program program) {
        program.of(affected);
        program.of(fixed);
        return this;
    }

    /** For a bug that shows each time. */
    public void judge(Case c, Steps steps) {
        judge(c, 1, steps);
    }

    /** @param tries for the affected release; the fixed one gets as many as that took, by chance at least two */
    public void judge(Case c, int tries, Steps steps) {
        int[] taken = {0};
        c.step(affected + " shows the bug", () -> taken[0] = shows(c, tries, steps));
        c.step(fixed + " does not", () -> {
            for (int i = 0; i < Math.clamp(tries, 1, Math.max(2, taken[0])); i++)
                c.check("fixed.shows-nothing", steps.on(new Run(fixed, taken[0] + 1 + i)), is(Optional.empty()));
        });
    }

    /** Rehearses: what the checks at the end of a cluster find here is the bug, and no finding of the case. */
    private int shows(Case c, int tries, Steps steps) {
        for (int i = 1; i <= tries; i++) {
            var run = new Run(affected, i);
            var attempt = new FutureTask<>(() -> steps.on(run));
            c.rehearse(attempt::run);
            Optional<String> seen = Together.result(attempt);
            if (seen.isEmpty()) continue;
            c.note(affected + (tries == 1 ? "" : ", try " + i) + ": " + seen.get());
            return i;
        }
        throw new Inconclusive(affected + " did not show the bug" + (tries == 1 ? "" : " in " + tries + " tries")
                + ", so that nothing is proven by " + fixed);
    }
}
