package history.transactions;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * What a transaction did to one object, and what it was told. An object is a list or a register for all its life. Nobody writes a value to
 * it that was written there before, so that whoever reads it can tell where it is from.
 */
public sealed interface Access {
    /** Longer lists are not shown as a whole. */
    int LONGEST = 8;

    String object();

    /** Adds the value to the end of a list. */
    record Append(String object, long value) implements Access {
        public Append {
            Objects.requireNonNull(object, "object");
        }

        @Override
        public String toString() {
            return "append " + value + " to " + object;
        }
    }

    /** Was told the whole list; empty where there is none. */
    record ReadList(String object, List<Long> values) implements Access {
        public ReadList {
            Objects.requireNonNull(object, "object");
            values = List.copyOf(values);
        }

        @Override
        public String toString() {
            return "read " + object + " = " + shown(values);
        }
    }

    /** Replaces the value of a register. */
    record Write(String object, long value) implements Access {
        public Write {
            Objects.requireNonNull(object, "object");
        }

        @Override
        public String toString() {
            return "write " + object + " = " + value;
        }
    }

    /**
     * Was told the value of a register.
     *
     * @param value null where nothing was written
     */
    record Read(String object, Long value) implements Access {
        public Read {
            Objects.requireNonNull(object, "object");
        }

        @Override
        public String toString() {
            return "read " + object + " = " + (value == null ? "nothing" : value);
        }
    }

    /** Of a long list the end, since that is what differs. */
    private static String shown(List<Long> values) {
        int hidden = values.size() <= LONGEST ? 0 : values.size() - LONGEST + 1;
        String end = values.subList(hidden, values.size()).stream()
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
        return "[" + (hidden == 0 ? "" : "… " + hidden + " more … ") + end + "]";
    }

    /** Whether it changes the object. */
    default boolean writes() {
        return this instanceof Append || this instanceof Write;
    }
}
