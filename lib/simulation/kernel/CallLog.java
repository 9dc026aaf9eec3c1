package simulation.kernel;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kit.Unchecked;

/**
 * Reads the file of all events that a run has hashed. An event is five LEB128 numbers: kind, time since the previous
 * event, thread, index of the label, and value in zigzag encoding. A new index is followed by the text of its label.
 */
public final class CallLog {
    static final int FORMAT = 0xca1101;
    static final int DIGIT_BITS = 7;
    static final int MORE_DIGITS = 1 << DIGIT_BITS;

    private static final List<Kind> KINDS = List.of(Kind.values());
    private static final double NANOS_PER_SECOND = 1e9;

    enum Kind {
        CALL,
        RESULT,
        PROGRAM,
        VALUE,
        DATA
    }

    private record Event(Kind kind, long time, long thread, String label, long value) {}

    private final ByteBuffer bytes;
    private final List<String> labels = new ArrayList<>();
    private final Map<Long, String> programs = new HashMap<>();
    private long time;

    private CallLog(Path file) {
        bytes = Unchecked.get(() -> {
            try (var channel = FileChannel.open(file)) {
                return channel.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(channel.size(), Integer.MAX_VALUE));
            }
        });
        if (bytes.remaining() < Integer.BYTES || readNumber() != FORMAT)
            throw new IllegalArgumentException(file + " is no call log of this version");
    }

    /** Describes the first event in which two runs differ, and the last call before it. */
    public static Optional<String> firstDifference(Path first, Path second) {
        var one = new CallLog(first);
        var other = new CallLog(second);
        Optional<Event> lastCall = Optional.empty();
        long calls = 0;
        while (true) {
            Optional<Event> event = one.next();
            Optional<Event> otherEvent = other.next();
            if (!event.equals(otherEvent))
                return Optional.of("the runs differ after " + calls + " equal calls"
                        + lastCall.map(it -> "\n  both runs:  " + one.describe(it))
                                .orElse("")
                        + "\n  first run:  " + event.map(one::describe).orElse("has ended")
                        + "\n  second run: " + otherEvent.map(other::describe).orElse("has ended"));
            if (event.isEmpty()) return Optional.empty();
            if (event.get().kind() != Kind.CALL) continue;
            lastCall = event;
            calls++;
        }
    }

    private Optional<Event> next() {
        try {
            Kind kind = KINDS.get((int) readNumber());
            time += readNumber();
            long thread = readNumber();
            String label = readLabel();
            long zigzag = readNumber();
            if (kind == Kind.PROGRAM) programs.put(thread, label);
            return Optional.of(new Event(kind, time, thread, label, (zigzag >>> 1) ^ -(zigzag & 1)));
        } catch (BufferUnderflowException _) {
            return Optional.empty(); // the log of a killed run may end within an event
        }
    }

    private String readLabel() {
        int index = (int) readNumber();
        if (index == labels.size()) {
            var label = new StringBuilder();
            for (long left = readNumber(); left > 0; left--) label.append((char) readNumber());
            labels.add(label.toString());
        }
        return labels.get(index);
    }

    private long readNumber() {
        long number = 0;
        for (int shift = 0; ; shift += DIGIT_BITS) {
            long digit = bytes.get();
            number |= (digit & (MORE_DIGITS - 1)) << shift;
            if ((digit & MORE_DIGITS) == 0) return number;
        }
    }

    private String describe(Event event) {
        long value = event.value();
        String action = switch (event.kind()) {
            case CALL -> "calls %s(%#x, ...)".formatted(event.label(), value);
            case RESULT ->
                event.label() + (value < 0 ? " fails with " + Errno.name((int) -value) : " returns " + value);
            case PROGRAM -> "starts";
            case VALUE -> event.label() + " " + value;
            case DATA ->
                "%s, %d bytes with checksum %08x".formatted(event.label(), value >>> Integer.SIZE, (int) value);
        };
        String thread = event.thread() == 0 ? "" : ", thread " + event.thread() + " of " + programs.get(event.thread());
        return String.format(Locale.ROOT, "%.9f s%s: %s", event.time() / NANOS_PER_SECOND, thread, action);
    }
}
