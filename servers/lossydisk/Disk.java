package lossydisk;

import disk.Extents;
import disk.FileOp;
import disk.live.FaultyDisk;
import disk.live.LiveFaults;
import disk.live.Refused;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * A disk that forgets unsynced changes when its power is cut. It takes the calls of FUSE and the commands of the kit
 * under one lock, and a {@link FaultyDisk} decides what is durable. Paths begin with a slash.
 */
public final class Disk {
    private final KeptFolder kept;
    private final Volume volume;
    private final FaultyDisk live;
    private final LiveFaults faults;
    private final Waits waits;
    private final Names names;

    /** The flag of a write: none, O_DSYNC or O_SYNC. */
    enum Sync {
        NONE,
        DATA,
        ALL
    }

    public Disk(Path folder) throws IOException {
        this(folder, System::nanoTime);
    }

    Disk(Path folder, LongSupplier nanoTime) throws IOException {
        kept = new KeptFolder(folder);
        volume = new Volume(kept);
        live = new FaultyDisk(volume, nanoTime);
        faults = live.faults();
        waits = new Waits(this, faults);
        names = new Names(volume, live, nanoTime);
    }

    /** Returns the answer, in one line. */
    public synchronized String command(String verb, long value) throws IOException {
        names.expireOrphans();
        long cutsBefore = faults.cuts();
        String answer = live.command(verb, value);
        if (faults.cuts() != cutsBefore) names.forgetOpenFiles();
        notifyAll();
        return answer;
    }

    /** The power is cut by itself at a moment, as {@link disk.Moments#want} has it. */
    public synchronized void cutAt(String moment) {
        faults.moments().want(moment);
    }

    /** See {@link FaultyDisk#limitDirtyBytes}. */
    public synchronized void limitDirtyBytes(long bytes) {
        live.limitDirtyBytes(bytes);
    }

    synchronized void awaitPower() {
        waits.awaitPower();
    }

    /** Does what the timers would have done since the last call. */
    synchronized void runTimers() throws IOException {
        names.expireOrphans();
        live.runTimers();
    }

    // ---- syncs

    /** @param cut the handle of an open file; empty for a folder */
    void fsync(String path, Optional<Long> cut) throws IOException {
        fsync(path, cut, false, Caller.UNKNOWN);
    }

    /** Other calls go on while it takes its time. */
    synchronized void fsync(String path, Optional<Long> cut, boolean dataOnly, Caller caller) throws IOException {
        live.beginSync(path);
        waits.delayFsync();
        Entry entry = opened(path, cut.orElse(faults.cuts()));
        var range = new Extents.Range(0, Long.MAX_VALUE);
        if (entry.syncingThreads.remove(caller.thread())) range = new Extents.Range(0, 0);
        else if (dataOnly && entry.mapped && entry.hasPlainWrites)
            range = caller.msyncRange().orElse(range);
        sync(path, entry, new FileOp.Sync(entry.inode, range.start(), range.end() - range.start(), dataOnly));
    }

    private void sync(String path, Entry entry, FileOp.Sync sync) throws IOException {
        waits.awaitUnstalled();
        waits.awaitPower();
        if (!volume.visible().has(entry.inode)) return; // it was deleted during the stall
        live.admitSync(entry.inode);
        entry.reportWriteBackError();
        live.finishSync(path, entry.inode, model -> model.apply(sync));
        waits.awaitPower();
    }

    /** The caller's next sync of this file is the one that the kernel adds to a synchronous write. */
    synchronized void expectSync(String path, Caller caller) {
        if (!caller.equals(Caller.UNKNOWN)) names.find(path).syncingThreads.add(caller.thread());
    }

    // ---- the bytes of a file

    /** Returns the handle, which is of no use after the next power loss. */
    synchronized long open(String path, boolean truncated) throws IOException {
        if (truncated) truncate(path, 0);
        return faults.cuts();
    }

    /** Returns whether the kernel's pages of the file are in use and current. Each hard link has pages of its own. */
    synchronized boolean addHandle(String path) {
        Entry file = names.find(path);
        file.handles++;
        return file.handles > 1 && volume.inode(file).names().size() == 1;
    }

    private Entry opened(String path, long cut) {
        if (cut != faults.cuts()) throw new Refused(Refused.IO);
        return names.find(path);
    }

    synchronized int read(String path, long cut, ByteBuffer into, long offset, int count) throws IOException {
        return volume.read(opened(path, cut), into, offset, count);
    }

    synchronized void write(String path, long cut, ByteBuffer bytes, long offset, int count, Sync sync)
            throws IOException {
        Entry file = opened(path, cut);
        live.admitWrite(file.inode, offset, count);
        file.hasPlainWrites = true;
        store(file, bytes, offset, count);
        if (sync == Sync.NONE) return;
        live.beginSync(path);
        sync(path, file, new FileOp.Sync(file.inode, offset, count, sync == Sync.DATA));
    }

    /**
     * Takes the pages of a mapped file from the kernel. This never fails, since the kernel would remember the error
     * beyond a power loss. The file's next fsync reports it instead.
     */
    synchronized void writeBack(String path, long cut, ByteBuffer bytes, long offset, int count) throws IOException {
        if (faults.isDark() || cut != faults.cuts()) return;
        runTimers();
        Entry file = names.find(path);
        file.mapped = true;
        if (live.failsWrite()) file.writeBackError = new Refused(Refused.IO);
        else store(file, bytes, offset, count);
    }

    private void store(Entry file, ByteBuffer source, long offset, int count) throws IOException {
        byte[] bytes = new byte[count];
        source.get(0, bytes);
        live.apply(new FileOp.Write(modified(file), offset, bytes));
    }

    /** Sets the file's time, and returns its inode. */
    private static long modified(Entry file) {
        file.written = Instant.now();
        return file.inode;
    }

    synchronized void truncate(String path, long size) throws IOException {
        live.truncate(path, new FileOp.Truncate(modified(names.find(path)), size));
        waits.awaitPower();
    }

    synchronized void allocate(String path, long offset, long length, boolean keepSize, boolean zeroes)
            throws IOException {
        Entry file = names.find(path);
        live.requireSpace(file.inode, offset, length);
        if (zeroes) live.apply(new FileOp.ZeroRange(modified(file), offset, length, keepSize));
        else live.apply(new FileOp.Allocate(modified(file), offset, length, keepSize));
    }

    /** Punches a hole. */
    synchronized void clear(String path, long offset, long length) throws IOException {
        live.apply(new FileOp.PunchHole(modified(names.find(path)), offset, length));
    }

    synchronized void close(String path) throws IOException {
        Entry file = names.find(path);
        if (file.handles > 0) file.handles--;
        file.syncingThreads.clear();
        if (!faults.isDark()) volume.apply(new FileOp.Close(file.inode));
        volume.close(file);
    }

    long size() {
        return kept.root().toFile().getTotalSpace();
    }

    synchronized long free() {
        return Math.min(live.space().free(), kept.root().toFile().getUsableSpace());
    }

    // ---- names and attributes

    synchronized FileStatus find(String path) {
        return status(names.find(path));
    }

    private FileStatus status(Entry entry) {
        return new FileStatus(
                entry.inode, volume.inode(entry), entry.written, live.space().usedBy(entry.inode));
    }

    synchronized Map<String, FileStatus> list(String path) {
        Map<String, FileStatus> entries = new TreeMap<>();
        find(path).inode().entries().forEach((name, inode) -> entries.put(name, status(volume.entry(inode))));
        entries.keySet().removeIf(Orphans::isHidden);
        return entries;
    }

    /** Returns a handle. The target is null unless it is a symbolic link. */
    synchronized long make(String path, int mode, String target) throws IOException {
        names.create(path, mode, target);
        return faults.cuts();
    }

    synchronized void link(String path, String another) throws IOException {
        names.link(path, another);
    }

    synchronized void delete(String path) throws IOException {
        names.delete(path);
        waits.awaitPower();
    }

    synchronized void rename(String path, String newPath, boolean replacing) throws IOException {
        names.rename(path, newPath, replacing);
        waits.awaitPower();
    }

    synchronized void exchange(String path, String another) throws IOException {
        names.exchange(path, another);
        waits.awaitPower();
    }

    Map<String, byte[]> notes(String path) {
        return find(path).extendedAttributes();
    }

    /** Sets an extended attribute. A null value removes it. */
    synchronized void note(String path, String name, byte[] value) throws IOException {
        if (!kept.hasExtendedAttributes()) throw new Refused(Refused.NOT_SUPPORTED);
        if (value == null && !notes(path).containsKey(name)) throw new Refused(Refused.NO_DATA);
        setAttribute(path, FileStatus.EXTENDED + name, value);
    }

    synchronized void chmod(String path, int mode) throws IOException {
        volume.apply(new FileOp.Chmod(names.find(path).inode, mode));
    }

    synchronized void setAttribute(String path, String attribute, Object value) throws IOException {
        Entry entry = names.find(path);
        if (value instanceof FileTime time) entry.written = time.toInstant();
        volume.apply(new FileOp.SetAttribute(entry.inode, attribute, value));
    }
}
