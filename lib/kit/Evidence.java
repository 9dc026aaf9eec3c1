package kit;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.hamcrest.Matcher;

/**
 * The work on which a checker's result rests. A history without acknowledged writes, or without an observation after
 * the last fault, is consistent whatever the server does: a check that holds on it is INCONCLUSIVE.
 */
public final class Evidence {
    /** The words of the gap of a workload without an acknowledged write. */
    public static final String NO_WRITE = "no write was acknowledged";

    private static final ScopedValue<List<Evidence>> OF_MATCH = ScopedValue.newInstance();
    private final int requests;
    private final int acknowledgedWrites;
    private final long[] observationNanos;

    /** In the context of a run that needs no acknowledged write, as its fault may precede the first one. */
    public record WritesOptional() {}

    /** The result of a checker. Any check of it depends on its evidence. */
    public interface Source {
        Evidence evidence();
    }

    /** The stream has the {@link System#nanoTime} at which each successful observation began. */
    public Evidence(int requests, long acknowledgedWrites, LongStream observationNanos) {
        this.requests = requests;
        this.acknowledgedWrites = Math.toIntExact(acknowledgedWrites);
        this.observationNanos = observationNanos.toArray();
    }

    /** For a workload whose result has just been read, with or without success. */
    public static Evidence ofFinalRead(int requests, long acknowledgedWrites, boolean read) {
        return new Evidence(requests, acknowledgedWrites, read ? LongStream.of(System.nanoTime()) : LongStream.empty());
    }

    /** Called by a matcher that holds: the check that runs it, also within allOf(), depends on this evidence. */
    public void supportsMatch() {
        if (OF_MATCH.isBound()) OF_MATCH.get().add(this);
    }

    /** Runs a matcher, and adds the evidence on which its result rests to the list. */
    static boolean match(Object actual, Matcher<?> expected, List<Evidence> found) {
        if (actual instanceof Source source) found.add(source.evidence());
        return ScopedValue.where(OF_MATCH, found).call(() -> expected.matches(actual));
    }

    boolean lacksWrites() {
        return acknowledgedWrites == 0;
    }

    /** Describes what a PASS still needs, with the counts; empty if nothing is missing. */
    Optional<String> gap(OptionalLong lastFaultNanos) {
        String counts = " (%d requests, %d acknowledged writes, %d successful observations)"
                .formatted(requests, acknowledgedWrites, observationNanos.length);
        if (lacksWrites()) return Optional.of(NO_WRITE + counts);
        if (observationNanos.length == 0) return Optional.of("no write was read back" + counts);
        boolean recent = lastFaultNanos.isEmpty()
                || LongStream.of(observationNanos).anyMatch(nanos -> nanos >= lastFaultNanos.getAsLong());
        return recent ? Optional.empty() : Optional.of("nothing was observed after the last fault" + counts);
    }
}
