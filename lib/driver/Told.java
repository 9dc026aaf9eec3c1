package driver;

import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What a node says of itself.
 *
 * <pre>
 * Told.leader(2).inTerm(7).applied(1234)     Told.noLeader()
 * </pre>
 *
 * @param leader the id of the node that it names as leader
 * @param term in which that one leads: a number that never falls and has one leader
 * @param applied a number that grows with each write that the node has applied, and is the same on all nodes that have applied the same
 */
public record Told(OptionalInt leader, OptionalInt term, OptionalLong applied) {
    public static Told leader(int id) {
        return new Told(OptionalInt.of(id), OptionalInt.empty(), OptionalLong.empty());
    }

    /** It serves, and knows of no leader. */
    public static Told noLeader() {
        return new Told(OptionalInt.empty(), OptionalInt.empty(), OptionalLong.empty());
    }

    public Told inTerm(int number) {
        return new Told(leader, OptionalInt.of(number), applied);
    }

    public Told applied(long count) {
        return new Told(leader, term, OptionalLong.of(count));
    }
}
