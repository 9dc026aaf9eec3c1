package fault.states;

import crash.record.Event;
import crash.record.Recording;
import disk.Disk;
import disk.Rules;
import java.util.ArrayList;
import java.util.List;

/**
 * The recording of a node up to a power loss.
 *
 * @param whole begins on a disk without unsynced data
 * @param start the position of the mark at which the clients began
 */
record RecordedWorkload(Recording whole, int start) {
    /** The events from the start on, as they would have been on a disk with these rules. */
    Recording under(Rules rules) {
        List<Event> events = replay(rules);
        return new Recording(events.subList(start, events.size()));
    }

    private List<Event> replay(Rules rules) {
        Disk disk = Disk.of(whole.diskAt(0).visible(), rules);
        List<Event> events = new ArrayList<>();
        for (Event event : whole.events()) {
            if (event instanceof Event.Call call)
                disk = disk.apply(call.op()).stamped(call.disk().visible()::stampOf);
            events.add(onDisk(event, disk));
        }
        return events;
    }

    private static Event onDisk(Event event, Disk disk) {
        return switch (event) {
            case Event.Call it -> new Event.Call(it.name(), it.path(), it.op(), it.continues(), it.callers(), disk);
            case Event.Mark it -> new Event.Mark(it.activity(), it.acknowledges(), disk);
            case Event.Output it -> new Event.Output(it.printedBytes(), disk);
        };
    }
}
