package history.linear;

import java.util.Objects;

/** Compares the answer of a model with that of a client by value. */
final class Answers {
    private Answers() {}

    /** Arrays are equal by content, and integers whatever their width. */
    static boolean same(Object expected, Object actual) {
        if (isInteger(expected) && isInteger(actual))
            return ((Number) expected).longValue() == ((Number) actual).longValue();
        return Objects.deepEquals(expected, actual);
    }

    private static boolean isInteger(Object value) {
        return value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte;
    }
}
