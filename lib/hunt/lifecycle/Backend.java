package hunt.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.clusters.Findings;
import hunt.shrinking.Trials;
import hunt.steps.Script;
import java.util.Optional;
import kit.verdict.PassRule;

/**
 * A place where the runs of a hunt take place: real time, a simulation or crash states. It adds each failed check to
 * the hunt's {@link Findings} at once, and leaves all decisions about them to the {@link Lifecycle}.
 */
public interface Backend {
    /** Whether it can run these steps. */
    boolean takes(Script script);

    /** Draws runs for this time, as a step of the case. */
    void search(long limitMs);

    /** Runs the steps for as long as further attempts are wanted. */
    void repeat(Script script, Attempts attempts);

    /** The means to shrink one of its findings, and to run its control. Empty if the search has done that. */
    Optional<Trials> trialsOf(Findings.Group finding);

    /** Runs each finding once more, if runs are exact. */
    default void confirm() {}

    /** Adds the evidence for a PASS that the hunt's coverage does not have, or its lack. */
    default void addTo(PassRule rule) {}

    /** Adds its own figures to the content of {@code hunt.json}. */
    default void addTo(ObjectNode figures) {}
}
