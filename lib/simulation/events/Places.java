package simulation.events;

import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import kit.simulated.NodeEvent;
import org.apache.commons.lang3.StringUtils;
import probe.NativeStacks;
import simulation.kernel.Key;
import simulation.kernel.SimThread;

/**
 * Identifies the place of an event by its detail and the names of the server's functions on its stack. Names outlast
 * restarts and builds. The thread's name stands in for a stack that cannot be read, such as Java's.
 */
final class Places {
    private static final Key<String> THREAD_NAME = new Key<>();
    private static final int MAX_LABEL_LENGTH = 48;

    private final NativeStacks stacks = NativeStacks.ofSimulation();

    /** The label is only for readers. */
    record Place(String label, String hash) {
        @Override
        public String toString() {
            String name = label.substring(label.lastIndexOf('/') + 1).replaceAll("[^\\w.:+-]", "");
            return StringUtils.right(name, MAX_LABEL_LENGTH) + "#" + hash;
        }
    }

    Place of(Sighting seen) {
        List<String> callers = stacks.cachedCallers(seen.thread().tracee());
        if (callers.isEmpty()) callers = List.of(nameOf(seen.thread()));
        int hash = Objects.hash(seen.event().name(), callers, seen.detail());
        boolean isLine = seen.event() == NodeEvent.LOG || seen.event() == NodeEvent.ROLE;
        return new Place(
                isLine ? seen.detail() : callers.getFirst(), HexFormat.of().toHexDigits(hash));
    }

    private static String nameOf(SimThread thread) {
        if (thread.get(THREAD_NAME) == null) thread.set(THREAD_NAME, Details.wordsOf(thread.readName()));
        return thread.get(THREAD_NAME);
    }
}
