package crash.command;

import crash.record.Event;
import crash.record.Recording;
import disk.Disk;
import disk.FileOp;
import disk.Image;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The stores to mapped files between two system calls have no known order, so the search tries no kill between them.
 * This gives states with only some of them. Such a state may be impossible, so its failure is no finding.
 */
final class MappedStores {
    private static final int MAX_GROUPS = 16;
    /** An aligned store of this size is atomic. */
    private static final int WORD = 8;

    /** The position is that of the last event before the stores. */
    record Partial(String path, int position, Image image) {}

    private MappedStores() {}

    /** Each half of the stores, for a sample of their groups. */
    static List<Partial> partialStates(Recording recording) {
        List<Event> events = recording.events();
        int[] starts = IntStream.range(1, events.size())
                .filter(i -> isStore(events.get(i)) && !isStore(events.get(i - 1)))
                .toArray();
        int count = Math.min(starts.length, MAX_GROUPS);
        List<Partial> states = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int start = starts[i * starts.length / count];
            for (List<FileOp.Write> half : halves(events.subList(start, events.size()))) {
                Disk disk = recording.diskAt(start - 1);
                for (FileOp.Write write : half) disk = disk.apply(write);
                states.add(new Partial(((Event.Call) events.get(start)).path(), start - 1, disk.visible()));
            }
        }
        return states;
    }

    private static boolean isStore(Event event) {
        return event instanceof Event.Call call && call.name().equals(Event.STORE) && call.op() instanceof FileOp.Write;
    }

    /** Splits the stores with which the events begin. There is nothing to split in a single word. */
    private static List<List<FileOp.Write>> halves(List<Event> events) {
        List<FileOp.Write> writes = events.stream()
                .takeWhile(MappedStores::isStore)
                .flatMap(event -> split((FileOp.Write) ((Event.Call) event).op()).stream())
                .toList();
        if (writes.size() < 2) return List.of();
        return List.of(writes.subList(0, writes.size() / 2), writes.subList(writes.size() / 2, writes.size()));
    }

    private static List<FileOp.Write> split(FileOp.Write write) {
        byte[] bytes = write.bytes();
        long firstWord = write.offset() / WORD;
        long lastWord = (write.offset() + bytes.length - 1) / WORD;
        if (firstWord == lastWord) return List.of(write);
        long middle = (firstWord + lastWord + 1) / 2 * WORD;
        int cut = (int) (middle - write.offset());
        return List.of(
                new FileOp.Write(write.inode(), write.offset(), Arrays.copyOf(bytes, cut)),
                new FileOp.Write(write.inode(), middle, Arrays.copyOfRange(bytes, cut, bytes.length)));
    }
}
