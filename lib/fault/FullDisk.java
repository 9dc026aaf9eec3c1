package fault;

import cluster.LossyDisk;
import java.util.Optional;

/** So many more bytes fit on the disk of a node. Witness: a file of our own that is a byte longer, before and after. */
public record FullDisk(LossyDisk disk, int room) implements DiskFault {
    private static final String WRITTEN = "written";

    @Override
    public Impact watch() {
        long before = disk.activity().shortages();
        return () -> disk.activity().shortages() > before
                ? Optional.empty()
                : Optional.of("it never ran out of space. " + DiskFile.REMEDY + " more than it preallocates");
    }

    @Override
    public Witness inject() {
        disk.fill(room);
        if (!disk.all().seeAllProcesses()) return onTracedDisk();
        String file = "a file of " + (room == 0 ? "one byte" : room + 1 + " bytes") + ": ";
        String refusal = Witness.of("it does not fit", DiskFile.LIMIT, this::tried, said -> !said.equals(WRITTEN));
        return new Witness(file + refusal, () -> {
            disk.makeRoom();
            return file + Witness.of("it fits", DiskFile.LIMIT, this::tried, WRITTEN::equals);
        });
    }

    /** Such a disk does not see our own file. Its witness is the number of the server's calls that it has refused. */
    private Witness onTracedDisk() {
        long before = disk.activity().shortages();
        return new Witness("the disk has room for " + room + " bytes", () -> {
            disk.makeRoom();
            return disk.activity().shortages() - before + " calls were refused";
        });
    }

    private String tried() {
        return DiskFile.triedIn(disk.folder(), room + 1)
                .map(Throwable::getMessage)
                .orElse(WRITTEN);
    }
}
