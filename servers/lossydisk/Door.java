package lossydisk;

import disk.Inode;
import disk.live.Refused;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.cryptomator.jfuse.api.DirFiller;
import org.cryptomator.jfuse.api.Errno;
import org.cryptomator.jfuse.api.FileInfo;
import org.cryptomator.jfuse.api.Fuse;
import org.cryptomator.jfuse.api.FuseConfig;
import org.cryptomator.jfuse.api.FuseConnInfo;
import org.cryptomator.jfuse.api.FuseOperations;
import org.cryptomator.jfuse.api.Stat;
import org.cryptomator.jfuse.api.Statvfs;
import org.cryptomator.jfuse.api.TimeSpec;

/** What Linux asks of a disk, in the words of FUSE. */
final class Door implements FuseOperations {
    private static final int TRUNCATED = 01000;
    private static final int O_ACCMODE = 03;
    private static final int O_DSYNC = 010000;
    private static final int O_SYNC = 04010000;
    private static final int NO_REPLACE = 1;
    private static final int EXCHANGED = 2;
    private static final int KEEP_SIZE = 1;
    private static final int HOLE = 3;
    private static final int ZERO_RANGE = 0x10;
    private static final int O_DIRECT = System.getProperty("os.arch").equals("amd64") ? 040000 : 0200000;
    private static final int USE_INO_OFFSET = 64;
    private static final int ST_INO_OFFSET = 8;
    private static final int ST_BLOCKS_OFFSET = 64;
    private static final int ST_BLOCKS_UNIT = 512;
    private static final int UNCHANGED = -1;
    private static final int LONGEST_NAME = 255;
    private static final int ONLY_NEW = 1;
    private static final int ONLY_REPLACED = 2;
    private static final String NOTES = "user.";
    private final Disk disk;

    Door(Disk disk) {
        this.disk = disk;
    }

    @FunctionalInterface
    private interface Work {
        int result() throws Exception;
    }

    @FunctionalInterface
    private interface Deed {
        void run() throws Exception;
    }

    private int answer(Work work) {
        return resultOrErrno(() -> {
            disk.awaitPower();
            disk.runTimers();
            return work.result();
        });
    }

    private static int resultOrErrno(Work work) {
        try {
            return work.result();
        } catch (Refused e) {
            return -e.errno;
        } catch (Throwable e) {
            InternalErrors.halt(e);
            return -Refused.IO;
        }
    }

    private int done(Deed deed) {
        return answer(() -> {
            deed.run();
            return 0;
        });
    }

    @Override
    public Errno errno() {
        return Fuse.builder().errno();
    }

    @Override
    public Set<Operation> supportedOperations() {
        return EnumSet.of(
                Operation.INIT,
                Operation.GET_ATTR,
                Operation.CREATE,
                Operation.OPEN,
                Operation.READ,
                Operation.WRITE,
                Operation.RELEASE,
                Operation.TRUNCATE,
                Operation.FSYNC,
                Operation.FSYNCDIR,
                Operation.MKDIR,
                Operation.READ_DIR,
                Operation.RMDIR,
                Operation.UNLINK,
                Operation.RENAME,
                Operation.SYMLINK,
                Operation.READLINK,
                Operation.CHMOD,
                Operation.CHOWN,
                Operation.UTIMENS,
                Operation.STATFS,
                Operation.SET_XATTR,
                Operation.GET_XATTR,
                Operation.LIST_XATTR,
                Operation.REMOVE_XATTR);
    }

    @Override
    public void init(FuseConnInfo connection, FuseConfig config) {
        PageCache.keepOnModification(connection);
        Structs.of(config).set(ValueLayout.JAVA_INT, USE_INO_OFFSET, 1);
    }

    private static void fill(Stat stat, FileStatus file) {
        Structs.of(stat).set(ValueLayout.JAVA_LONG, ST_INO_OFFSET, file.number() + 1);
        stat.setMode(file.inode().mode());
        stat.setUid(file.uid());
        stat.setGid(file.gid());
        stat.setNLink((short) Math.max(1, file.inode().names().size()));
        stat.setSize(file.size());
        Structs.of(stat).set(ValueLayout.JAVA_LONG, ST_BLOCKS_OFFSET, file.usedBytes() / ST_BLOCKS_UNIT);
        for (TimeSpec time : List.of(stat.aTime(), stat.mTime(), stat.cTime())) time.set(file.written());
    }

    @Override
    public int getattr(String path, Stat stat, FileInfo file) {
        return done(() -> fill(stat, disk.find(path)));
    }

    @Override
    public int create(String path, int mode, FileInfo file) {
        return done(() -> {
            setHandle(file, path, disk.make(path, Entry.file(mode), null));
            disk.addHandle(path);
        });
    }

    @Override
    public int open(String path, FileInfo file) {
        return done(() -> {
            setHandle(file, path, disk.open(path, (file.getFlags() & TRUNCATED) != 0));
            if (disk.addHandle(path)) PageCache.keepOnOpen(file);
        });
    }

    private void setHandle(FileInfo file, String path, long cut) {
        file.setFh(new Handle(cut, disk.find(path).number()).packed());
    }

    private static long cutOf(FileInfo file) {
        return Handle.of(file.getFh()).cut();
    }

    /** Others that have it open open it again. */
    @Override
    public int release(String path, FileInfo file) {
        return done(() -> disk.close(path));
    }

    @Override
    public int read(String path, ByteBuffer into, long count, long offset, FileInfo file) {
        return answer(() -> disk.read(path, cutOf(file), into, offset, (int) count));
    }

    @Override
    public int write(String path, ByteBuffer bytes, long count, long offset, FileInfo file) {
        // only the kernel's own writes of mapped pages come without write access
        if ((file.getFlags() & O_ACCMODE) == 0)
            return resultOrErrno(() -> {
                disk.writeBack(path, cutOf(file), bytes, offset, (int) count);
                return (int) count;
            });
        return answer(() -> {
            disk.write(path, cutOf(file), bytes, offset, (int) count, syncOf(file.getFlags()));
            // an asynchronous direct write may come without that sync, and a real one must never be taken for it
            if ((file.getFlags() & (O_DSYNC | O_DIRECT)) == O_DSYNC) disk.expectSync(path, Caller.current());
            return (int) count;
        });
    }

    private static Disk.Sync syncOf(int flags) {
        return switch (flags & O_SYNC) {
            case O_SYNC -> Disk.Sync.ALL;
            case O_DSYNC -> Disk.Sync.DATA;
            default -> Disk.Sync.NONE;
        };
    }

    @Override
    public int truncate(String path, long size, FileInfo file) {
        return done(() -> disk.truncate(path, size));
    }

    @Override
    public int fsync(String path, int dataOnly, FileInfo file) {
        return done(() -> disk.fsync(path, Optional.of(cutOf(file)), dataOnly != 0, Caller.current()));
    }

    @Override
    public int fsyncdir(String path, int dataOnly, FileInfo file) {
        return done(() -> disk.fsync(path, Optional.empty()));
    }

    @Override
    public int mkdir(String path, int mode) {
        return done(() -> disk.make(path, Entry.folder(mode), null));
    }

    @Override
    public int readdir(String path, DirFiller filler, long offset, FileInfo file, int flags) {
        return done(() -> {
            filler.fill(".");
            filler.fill("..");
            for (var entry : disk.list(path).entrySet())
                filler.fill(entry.getKey(), stat -> fill(stat, entry.getValue()), 0, DirFiller.FUSE_FILL_DIR_PLUS);
        });
    }

    @Override
    public int rmdir(String path) {
        return unlink(path);
    }

    @Override
    public int unlink(String path) {
        return done(() -> disk.delete(path));
    }

    @Override
    public int rename(String path, String newPath, int flags) {
        return done(() -> {
            if (flags > EXCHANGED) throw new Refused(Refused.INVALID);
            if (flags == EXCHANGED) disk.exchange(path, newPath);
            else disk.rename(path, newPath, flags != NO_REPLACE);
        });
    }

    @Override
    public int symlink(String target, String path) {
        return done(() -> disk.make(path, Entry.LINK | 0777, target));
    }

    @Override
    public int readlink(String path, ByteBuffer into, long length) {
        return done(() -> into.put((disk.find(path).inode().target() + "\0").getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public int chmod(String path, int mode, FileInfo file) {
        return done(() -> disk.chmod(path, mode));
    }

    @Override
    public int chown(String path, int uid, int gid, FileInfo file) {
        return done(() -> {
            if (uid != UNCHANGED) disk.setAttribute(path, FileStatus.UID, uid);
            if (gid != UNCHANGED) disk.setAttribute(path, FileStatus.GID, gid);
        });
    }

    @Override
    public int utimens(String path, TimeSpec read, TimeSpec written, FileInfo file) {
        return done(() -> {
            Optional<Instant> time = written.getOptional();
            if (time.isPresent()) disk.setAttribute(path, Inode.MODIFIED, FileTime.from(time.get()));
        });
    }

    @Override
    public int setxattr(String path, String name, ByteBuffer value, int flags) {
        return done(() -> {
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            boolean there = disk.notes(path).containsKey(note(name));
            if (there && flags == ONLY_NEW) throw new Refused(Refused.EXISTS);
            if (!there && flags == ONLY_REPLACED) throw new Refused(Refused.NO_DATA);
            disk.note(path, note(name), bytes);
        });
    }

    /** Programs may note what they like below "user."; the rest is the system's. */
    private static String note(String name) {
        if (!name.startsWith(NOTES)) throw new Refused(Refused.NOT_SUPPORTED);
        return name.substring(NOTES.length());
    }

    @Override
    public int getxattr(String path, String name, ByteBuffer into) {
        return answer(() -> {
            byte[] value = disk.notes(path).get(note(name));
            if (value == null) throw new Refused(Refused.NO_DATA);
            return told(value, into);
        });
    }

    @Override
    public int listxattr(String path, ByteBuffer into) {
        return answer(() -> told(
                disk.notes(path).keySet().stream()
                        .map(name -> NOTES + name + "\0")
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8),
                into));
    }

    /** Who has no room asks how much he needs. */
    private static int told(byte[] value, ByteBuffer into) {
        if (into.capacity() > 0 && into.capacity() < value.length) throw new Refused(Refused.RANGE);
        if (into.capacity() > 0) into.put(value);
        return value.length;
    }

    @Override
    public int removexattr(String path, String name) {
        return done(() -> disk.note(path, note(name), null));
    }

    @Override
    public int statfs(String path, Statvfs told) {
        return done(() -> {
            told.setBsize(Entry.PAGE);
            told.setFrsize(Entry.PAGE);
            told.setBlocks(disk.size() / Entry.PAGE);
            told.setBfree(disk.free() / Entry.PAGE);
            told.setBavail(told.getBfree());
            told.setNameMax(LONGEST_NAME);
        });
    }

    // ---- what jfuse does not pass on: see Mount

    /** Creates a FIFO or a socket. For a regular file, libfuse calls {@link #create}. */
    int mknod(MemorySegment path, int mode, long device) {
        return done(() -> {
            if (!Entry.isSpecial(mode)) throw new Refused(Refused.NOT_PERMITTED);
            disk.make(text(path), mode, null);
        });
    }

    int link(MemorySegment path, MemorySegment another) {
        return done(() -> disk.link(text(path), text(another)));
    }

    int allocate(MemorySegment path, int mode, long offset, long length, MemorySegment file) {
        return done(() -> {
            if (mode == HOLE) {
                disk.clear(text(path), offset, length);
                return;
            }
            if ((mode & ~(KEEP_SIZE | ZERO_RANGE)) != 0) throw new Refused(Refused.NOT_SUPPORTED);
            disk.allocate(text(path), offset, length, (mode & KEEP_SIZE) != 0, (mode & ZERO_RANGE) != 0);
        });
    }

    private static String text(MemorySegment words) {
        return words.reinterpret(Long.MAX_VALUE).getString(0);
    }
}
