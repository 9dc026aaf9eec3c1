package crash.search;

import crash.cause.FilePattern;
import crash.record.Event;
import crash.record.Recording;
import disk.Crash;
import disk.CrashKind;
import disk.FileOp;
import disk.Image;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The positions of a recording, each with a class that it shares with similar positions of other recordings. */
final class CrashPoints {
    private final List<Event> events;
    private final List<Point> points = new ArrayList<>();

    /**
     * One position.
     *
     * @param shape its event without numbers, such as {@code append #.log}
     * @param epoch the number of marks and outputs so far; the promises change only with these
     */
    private record Point(String activity, String shape, int epoch, int acknowledgements) {}

    CrashPoints(Recording recording) {
        events = recording.events();
        Map<String, String> patterns = new HashMap<>();
        var last = new Point("", "", 0, 0);
        for (Event event : events) {
            last = switch (event) {
                case Event.Call call -> {
                    String shape = verb(call) + " " + patterns.computeIfAbsent(call.path(), FilePattern::of);
                    yield new Point(last.activity, shape, last.epoch, last.acknowledgements);
                }
                case Event.Mark mark
                when mark.acknowledges() ->
                    new Point(mark.activity(), "acknowledge", last.epoch + 1, last.acknowledgements + 1);
                case Event.Mark mark -> new Point(mark.activity(), "mark", last.epoch + 1, last.acknowledgements);
                case Event.Output _ -> new Point(last.activity, "print", last.epoch + 1, last.acknowledgements + 1);
            };
            points.add(last);
        }
    }

    /** Tells apart the writes that usually have different roles in a file. */
    private String verb(Event.Call next) {
        if (!(next.op() instanceof FileOp.Write write)) return next.name();
        Image before = events.get(points.size() - 1).disk().visible();
        if (write.offset() >= before.content(write.inode()).size()) return "append";
        return write.offset() == 0 ? "write-header" : "overwrite";
    }

    int size() {
        return points.size();
    }

    String activity(int position) {
        return points.get(position).activity;
    }

    int epoch(int position) {
        return points.get(position).epoch;
    }

    int acknowledgements(int position) {
        return points.get(position).acknowledgements;
    }

    /** The two events before a crash here, and the one that it prevents. */
    String surroundings(int position) {
        return shape(position - 1) + ", " + shape(position) + ", " + shape(position + 1);
    }

    private String shape(int position) {
        return position < 0 || position == size() ? "-" : points.get(position).shape;
    }

    /** The kills that leave only a part of the write at this position. */
    List<Crash> killsWithin(int position) {
        return events.get(position) instanceof Event.Call call && call.name().equals("write") && !call.continues()
                ? call.disk().killsWithinWrite()
                : List.of();
    }

    /** A kill comes after all events of a system call, unless it is {@linkplain #killsWithin within a write}. */
    boolean allows(CrashKind kind, int position) {
        return kind != CrashKind.KILL
                || next(position).filter(Event.Call::continues).isEmpty();
    }

    /** Whether a write follows. It makes nothing durable, so a power loss after it can leave the same states. */
    boolean precedesWrite(int position) {
        return next(position).filter(call -> call.op() instanceof FileOp.Write).isPresent();
    }

    private Optional<Event.Call> next(int position) {
        return position + 1 < size() && events.get(position + 1) instanceof Event.Call call
                ? Optional.of(call)
                : Optional.empty();
    }
}
