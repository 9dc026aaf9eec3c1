package hunt.keys;

import java.util.Collections;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** Lets writes race with a read-modify-write that is in flight. Those of a lean round are too few to meet by chance. */
final class Rivals {
    private static final int PER_WRITE = 2;

    private final Queue<KeyOperation> wanted = new ConcurrentLinkedQueue<>();

    <T> T inviteDuring(KeyOperation operation, Supplier<T> write) {
        if (operation != KeyOperation.APPEND && operation != KeyOperation.CAS) return write.get();
        wanted.addAll(Collections.nCopies(PER_WRITE, operation));
        try {
            return write.get();
        } finally {
            wanted.removeIf(operation::equals);
        }
    }

    /** The operation that a write should repeat if it begins now. */
    Optional<KeyOperation> next() {
        return Optional.ofNullable(wanted.poll());
    }
}
