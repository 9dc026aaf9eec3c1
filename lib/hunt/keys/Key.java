package hunt.keys;

import com.fasterxml.jackson.annotation.JsonValue;
import hunt.Round;
import search.Choices;

/** A key, and the use that decides how it is checked. */
record Key(@JsonValue String name, Use use) {
    enum Use {
        /** Written once, and perhaps deleted. */
        UNIQUE,
        /** Overwritten by a few dozen writes. */
        REGISTER,
        /** Overwritten all through a round, and never deleted. */
        HOT,
        /** Appended to. */
        LIST
    }

    static Key of(Round round, Use use, Object suffix) {
        return new Key(prefix(round) + Choices.word(use) + "-" + suffix, use);
    }

    /** Other workloads of the round must not use it. */
    static String prefix(Round round) {
        return round.name() + "-";
    }

    @Override
    public String toString() {
        return name;
    }
}
