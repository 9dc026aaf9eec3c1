package cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kit.Unchecked;

/** A folder that forgets, when told, what was not fsynced there. */
public record LossyDisk(LossyDisks all, Path folder) {
    /** That of its folder, which is named after its node. */
    public String name() {
        return folder.getFileName().toString();
    }

    /** Forgets what was not fsynced, and says how much that was. Who has a file open there cannot use it any more. */
    public String losePower() {
        return all.ask("lose " + name());
    }

    /** Its power goes by itself at this moment of the moments from now on. */
    public void cutAt(String moment) {
        all.ask("cut " + name() + " " + moment);
    }

    /** Whether it went. No program is answered until {@link #losePower}. */
    public boolean isDark() {
        return Boolean.parseBoolean(all.ask("dark " + name()));
    }

    /** Since {@link #cutAt}: kind, pattern of names and how often it came, as {@code fsync:/data/#.log:12}. */
    public List<String> moments() {
        return List.of(all.ask("moments " + name()).split(" "));
    }

    /** Counts of what servers did: writes since {@link #settle}, fsyncs, and calls that met a full disk. */
    public record Activity(long writes, long fsyncs, long shortages) {}

    /** Whether a real path lies on it. This does not touch the disk, which answers no call once its power is gone. */
    public boolean holds(Path file) {
        return file.startsWith(
                Unchecked.get(() -> folder.getParent().toRealPath()).resolve(name()));
    }

    public Activity activity() {
        long[] counts = Stream.of(all.ask("activity " + name()).split(" "))
                .mapToLong(Long::parseLong)
                .toArray();
        return new Activity(counts[0], counts[1], counts[2]);
    }

    /** Keeps all that is there, as Linux does by itself after half a minute. */
    public void settle() {
        all.ask("sync " + name());
    }

    /** There is room for so many more bytes. */
    public void fill(long freeBytes) {
        all.ask("full " + name() + " " + freeBytes);
    }

    public void makeRoom() {
        all.ask("roomy " + name());
    }

    /** Each fsync takes so much longer. */
    public void slow(long ms) {
        all.ask("slow " + name() + " " + ms);
    }

    @Override
    public String toString() {
        return name();
    }
}
