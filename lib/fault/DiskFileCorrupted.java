package fault;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import kit.NoWitness;

/**
 * A file on a node's disk has other bytes. Witnesses: its content before and after; undone, it is the one before.
 *
 * @param damage makes the bad bytes of the good ones
 */
public record DiskFileCorrupted(Path file, UnaryOperator<byte[]> damage) implements Fault {
    @Override public String name() { return "corrupt file"; }

    @Override public String target() { return DiskFile.shortName(file); }

    @Override public boolean mendedAtEnd() { return false; }

    @Override public Witness inject() {
        byte[] good = DiskFile.read(file);
        DiskFile.write(file, damage.apply(good.clone()));
        byte[] bad = DiskFile.read(file);
        String before = DiskFile.described(good);
        if (Arrays.equals(good, bad)) throw new NoWitness(this + " changed nothing: it still has " + before);
        return new Witness("had " + before + ", has " + DiskFile.described(bad), () -> DiskFile.restored(file, good));
    }

    @Override public String toString() { return "corruption of " + target(); }
}
