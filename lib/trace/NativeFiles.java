package trace;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/**
 * File calls by path, made directly. Unlike the JDK's, they throw no exception for a missing file, and take UTF-8 names
 * in any locale.
 */
public final class NativeFiles {
    /** AT_SYMLINK_NOFOLLOW. */
    public static final int NO_FOLLOW = 0x100;
    /** AT_EMPTY_PATH. */
    public static final int EMPTY_PATH = 0x1000;

    static final int MAX_PATH_BYTES = 4096;

    private static final int OPEN = 2;
    private static final int CLOSE = 3;
    private static final int READLINK = 89;
    private static final int CHMOD = 90;
    private static final int NEWFSTATAT = 262;
    private static final int LINKAT = 265;
    private static final int RENAMEAT2 = 316;
    private static final int STATX = 332;
    /** AT_STATX_DONT_SYNC, so that no FUSE server is asked: it may be one of the stopped processes. */
    private static final int CACHED = 0x4000;
    /** O_RDONLY, O_NONBLOCK and O_CLOEXEC. */
    private static final int READ_ONLY = 0x80800;

    private static final int NO_ACCESS_TIME = 0x40000;
    /** O_PATH and O_CLOEXEC. */
    private static final int PATH_ONLY = 0x280000;
    /** Type, mode, links, inode, size, and all four times. */
    private static final int FIELDS = 0xbe7;
    // the offsets in struct statx
    private static final int LINKS = 16;
    private static final int MODE = 28;
    private static final int INODE = 32;
    private static final int SIZE = 40;
    private static final int ACCESSED = 64;
    private static final int BORN = 80;
    private static final int CHANGED = 96;
    private static final int MODIFIED = 112;
    private static final int DEVICE_MAJOR = 136;
    private static final int DEVICE_MINOR = 140;

    private static final ThreadLocal<NativeBuffer> PATH = NativeBuffer.perThread(MAX_PATH_BYTES + 1);
    private static final ThreadLocal<NativeBuffer> ANSWER = NativeBuffer.perThread(MAX_PATH_BYTES);

    private NativeFiles() {}

    /** Follows a final symbolic link. */
    public static Optional<FileStatus> status(String path) {
        return status(ThreadFiles.WORKING_DIRECTORY, path, 0);
    }

    /** Does not follow a final symbolic link. */
    public static Optional<FileStatus> linkStatus(String path) {
        return status(ThreadFiles.WORKING_DIRECTORY, path, NO_FOLLOW);
    }

    static Optional<FileStatus> status(int descriptor) {
        return status(descriptor, "", EMPTY_PATH);
    }

    private static Optional<FileStatus> status(int directory, String path, int flags) {
        NativeBuffer answer = ANSWER.get();
        if (RawSyscall.call(STATX, directory, address(path), flags | CACHED, FIELDS, answer.address()) < 0)
            return Optional.empty();
        ByteBuffer fields = answer.bytes();
        long device = device(fields.getInt(DEVICE_MAJOR), fields.getInt(DEVICE_MINOR));
        return Optional.of(new FileStatus(
                new FileStatus.Id(device, fields.getLong(INODE), timeAt(fields, BORN)),
                Short.toUnsignedInt(fields.getShort(MODE)),
                fields.getInt(LINKS),
                fields.getLong(SIZE),
                timeAt(fields, MODIFIED),
                timeAt(fields, ACCESSED),
                timeAt(fields, CHANGED)));
    }

    /** Fills the array with the file's {@code struct stat}. Returns 0 or the errno. */
    public static int stat(String path, int flags, byte[] fields) {
        NativeBuffer answer = ANSWER.get();
        int here = ThreadFiles.WORKING_DIRECTORY;
        long result = RawSyscall.call(NEWFSTATAT, here, address(path), answer.address(), flags);
        answer.bytes().get(0, fields);
        return (int) -result;
    }

    /** Reads a time of {@code struct stat} or {@code struct statx}. */
    public static Instant timeAt(ByteBuffer fields, int offset) {
        return Instant.ofEpochSecond(fields.getLong(offset), fields.getInt(offset + Long.BYTES));
    }

    /** The device as a {@link FileStatus.Id} has it. */
    public static long device(long major, long minor) {
        return major << Integer.SIZE | minor;
    }

    /** The same for {@code st_dev}, which has twelve bits of the major number amid those of the minor one. */
    public static long deviceOfStat(long encoded) {
        return device((encoded >> 8) & 0xfff, (encoded & 0xff) | ((encoded >> 12) & 0xfff00));
    }

    /** Empty if it is no symbolic link. */
    public static Optional<String> linkTarget(String path) {
        NativeBuffer answer = ANSWER.get();
        long length = RawSyscall.call(READLINK, address(path), answer.address(), MAX_PATH_BYTES);
        if (length < 0) return Optional.empty();
        byte[] target = new byte[(int) length];
        answer.bytes().get(0, target);
        return Optional.of(new String(target, StandardCharsets.UTF_8));
    }

    /** The absolute path without symbolic links, if the file exists. */
    public static Optional<String> realPath(String path) {
        long descriptor = RawSyscall.call(OPEN, address(path), PATH_ONLY);
        if (descriptor < 0) return Optional.empty();
        Optional<String> real =
                linkTarget(new ThreadFiles((int) ProcessHandle.current().pid()).pathOf((int) descriptor));
        RawSyscall.call(CLOSE, descriptor);
        return real;
    }

    /** Reading leaves the time of access as it is, which Linux allows only to the file's owner. */
    public static Optional<NativeFile> open(String path) {
        long descriptor = RawSyscall.call(OPEN, address(path), READ_ONLY | NO_ACCESS_TIME);
        if (descriptor < 0) descriptor = RawSyscall.call(OPEN, address(path), READ_ONLY);
        return descriptor < 0 ? Optional.empty() : Optional.of(new NativeFile((int) descriptor));
    }

    public static boolean setPermissions(String path, int permissions) {
        return RawSyscall.call(CHMOD, address(path), permissions) == 0;
    }

    /** Returns 0 or the errno. */
    public static int rename(String from, String to, int flags) {
        return changeName(RENAMEAT2, from, to, flags);
    }

    /** Returns 0 or the errno. */
    public static int link(String from, String to) {
        return changeName(LINKAT, from, to, 0);
    }

    private static int changeName(int call, String from, String to, int flags) {
        try (var arena = Arena.ofConfined()) {
            int here = ThreadFiles.WORKING_DIRECTORY;
            long target = arena.allocateFrom(to).address();
            return (int) -RawSyscall.call(call, here, address(from), here, target, flags);
        }
    }

    /** A path that is too long is cut, and the kernel still refuses it. */
    private static long address(String path) {
        NativeBuffer text = PATH.get();
        byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, MAX_PATH_BYTES);
        text.bytes().put(0, bytes, 0, length).put(length, (byte) 0);
        return text.address();
    }
}
