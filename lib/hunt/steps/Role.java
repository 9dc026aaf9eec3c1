package hunt.steps;

import java.util.Optional;
import java.util.stream.Stream;
import search.Choices;

/** The nodes that a step aims at. They are looked up when it runs, so that a schedule fits any cluster. */
public enum Role {
    LEADER,
    PREVIOUS_LEADER,
    /** The follower that has applied most, preferably one without a fault. */
    FOLLOWER,
    /** The follower that has applied least. */
    LAGGING,
    FOLLOWERS,
    /** The leader and as many followers as still make a minority. */
    MINORITY,
    /** The majority that has applied least. */
    WEAKEST_MAJORITY,
    /** The nodes of the previous fault, or the node of a {@link Trigger}. */
    SAME,
    /** The other end of the message of the last {@link Trigger}; without one, the leader or its follower. */
    PEER,
    ALL;

    public static Optional<Role> find(String word) {
        return Stream.of(values()).filter(role -> role.toString().equals(word)).findFirst();
    }

    @Override
    public String toString() {
        return Choices.word(this);
    }
}
