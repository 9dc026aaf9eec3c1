package benchmark;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Releases;

/**
 * An entry of the benchmark.
 *
 * @param also further releases that are known to have the bug
 * @param control a release without the bug
 */
record Bug(
        String id,
        Release affected,
        Optional<Releases> also,
        Optional<Release> control,
        boolean confirmed,
        Symptom symptom) {
    /** The conditions under which a finding counts as this bug. */
    record Symptom(Pattern check, Pattern text, Pattern steps, OptionalLong nodes) {
        boolean matches(HuntResult.Finding finding) {
            return check.matcher(finding.check()).matches()
                    && text.matcher(finding.title() + "\n" + finding.counterexample())
                            .find()
                    && steps.matcher(finding.steps()).find()
                    && (nodes.isEmpty() || nodes.getAsLong() == finding.nodes());
        }
    }

    boolean isIn(Release release) {
        if (!release.product().equals(affected.product())) return false;
        return release.equals(affected)
                || also.filter(range -> range.include(release.version())).isPresent();
    }

    Stream<Release> releases() {
        return Stream.concat(Stream.of(affected), control.stream());
    }
}
