package simulation.process;

import java.util.Optional;
import simulation.kernel.SimProcess;
import trace.MemoryMapping;

/** The identity of a futex. Processes may see a shared one at different addresses. */
final class FutexWord {
    /** The bits of a lock's word that hold the id of its owner. */
    static final int OWNER = 0x3fffffff;

    static final int OWNER_DIED = 0x40000000;
    static final int HAS_WAITERS = 0x80000000;

    private static final int PAGE_BYTES = 4096;
    private static final int ADDRESS_BITS = 47;

    final SimProcess process;
    final long address;
    private final int addressSpace;
    final boolean isPrivate;
    private boolean isLocated;
    private Optional<Place> place = Optional.empty();

    private record Place(long device, long inode, long offset) {}

    FutexWord(SimProcess process, int addressSpace, long address, boolean isPrivate) {
        this.process = process;
        this.addressSpace = addressSpace;
        this.address = address;
        this.isPrivate = isPrivate;
    }

    int read() {
        return process.memory().readInt(address);
    }

    void write(int value) {
        process.memory().writeInt(address, value);
    }

    /** The same futex always has the same bucket. */
    long bucket() {
        return isPrivate ? address ^ ((long) addressSpace << ADDRESS_BITS) : address % PAGE_BYTES;
    }

    boolean isSame(FutexWord other) {
        if (isPrivate != other.isPrivate) return false;
        if (addressSpace == other.addressSpace && address == other.address) return true;
        return !isPrivate && place().isPresent() && place().equals(other.place());
    }

    /** Empty outside shared memory. Reading the mappings is slow, so it is put off until a comparison needs it. */
    private Optional<Place> place() {
        if (isLocated || process.hasEnded()) return place;
        isLocated = true;
        for (MemoryMapping mapping :
                process.threads().getFirst().tracee().files().sharedMappings())
            if (mapping.contains(address))
                place = Optional.of(
                        new Place(mapping.device(), mapping.inode(), address - mapping.start() + mapping.offset()));
        return place;
    }
}
