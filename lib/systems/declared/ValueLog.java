package systems.declared;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import search.Dice;

/** The values that clients have sent to one cluster, with what became of their writes and deletes. */
final class ValueLog {
    private static final int DELETE_ATTEMPTS = 5;

    final ValueFormat format;
    private final LongSupplier clockMs;
    private final List<Value> values = new ArrayList<>();

    /** One request. Its times are on the clock of the case, and it has an end only if it was acknowledged. */
    static final class Change {
        final Member node;
        final long sentMs;
        volatile OptionalLong acknowledgedMs = OptionalLong.empty();

        private Change(Member node, long sentMs) {
            this.node = node;
            this.sentMs = sentMs;
        }
    }

    /** A value, with its write and any delete. */
    static final class Value {
        final int number;
        final String text;
        final Change write;
        volatile Optional<Change> delete = Optional.empty();
        volatile boolean wasRead;

        private Value(int number, String text, Change write) {
            this.number = number;
            this.text = text;
            this.write = write;
        }
    }

    ValueLog(ValueFormat format, LongSupplier clockMs) {
        this.format = format;
        this.clockMs = clockMs;
    }

    /** Numbers begin at 1, so that the value of 0 is never sent. */
    synchronized Value beginWrite(Member node) {
        int number = values.size() + 1;
        values.add(new Value(number, format.valueOf(number), new Change(node, clockMs.getAsLong())));
        return values.getLast();
    }

    /** Draws an acknowledged value. Where values appear late, a delete could overtake one that was not read yet. */
    synchronized Optional<Value> beginDelete(Member node, Dice dice, boolean onlyRead) {
        return Stream.generate(() -> dice.oneOf(values))
                .limit(DELETE_ATTEMPTS)
                .filter(it -> it.delete.isEmpty() && it.write.acknowledgedMs.isPresent() && (it.wasRead || !onlyRead))
                .findFirst()
                .map(value -> beginDelete(value, node));
    }

    Value beginDelete(Value value, Member node) {
        value.delete = Optional.of(new Change(node, clockMs.getAsLong()));
        return value;
    }

    void acknowledge(Change change) {
        change.acknowledgedMs = OptionalLong.of(clockMs.getAsLong());
    }

    synchronized List<Value> all() {
        return List.copyOf(values);
    }

    synchronized int size() {
        return values.size();
    }
}
