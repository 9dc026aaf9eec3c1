package fault;

import java.nio.file.Files;
import java.nio.file.Path;
import kit.NoWitness;
import kit.Unchecked;

/** A file is missing from a node's disk. Witnesses: its content before, and no file after; undone, it is back. */
public record DiskFileRemoved(Path file) implements Fault {
    @Override public String name() { return "remove file"; }

    @Override public String target() { return DiskFile.shortName(file); }

    @Override public boolean mendedAtEnd() { return false; }

    @Override public Witness inject() {
        byte[] good = DiskFile.read(file);
        Unchecked.run(() -> Files.delete(file));
        if (Files.exists(file)) throw new NoWitness(this + " failed: a file is there");
        return new Witness("had " + DiskFile.described(good) + ", is gone", () -> DiskFile.restored(file, good));
    }

    @Override public String toString() { return "removal of " + target(); }
}
