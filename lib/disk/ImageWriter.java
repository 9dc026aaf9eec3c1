package disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes one real folder equal to an image. It compares the bytes of existing files, since a store to a mapped file
 * need not change the file's times.
 */
final class ImageWriter {
    private static final int BUFFER_SIZE = 32 * Page.SIZE;
    private static final ThreadLocal<ByteBuffer> BUFFERS =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(2 * BUFFER_SIZE));
    private static final String MODE = "unix:mode";
    private static final int OWNER_ALL = 0700;
    private static final int OWNER_READ_WRITE = 0600;

    private final Image image;
    private final Map<Long, Path> stored = new HashMap<>();
    private final Set<Long> changedInPlace = new HashSet<>();
    private final ByteBuffer wanted = BUFFERS.get().slice(0, BUFFER_SIZE);
    private final ByteBuffer found = BUFFERS.get().slice(BUFFER_SIZE, BUFFER_SIZE);
    /** All files without a recorded time get this one, so that the order of writing them means nothing. */
    private final FileTime now = FileTime.from(Instant.now());

    private record Stat(int mode, int links, Object modified) {
        static Stat of(Path path) throws IOException {
            var values = Files.readAttributes(path, "unix:mode,nlink,lastModifiedTime", LinkOption.NOFOLLOW_LINKS);
            return new Stat((int) values.get("mode"), (int) values.get("nlink"), values.get(Inode.MODIFIED));
        }

        boolean is(Inode.Type type) {
            return Inode.Type.of(mode).orElse(null) == type;
        }
    }

    ImageWriter(Image image) {
        this.image = image;
    }

    void write(Path root) throws IOException {
        update(root, Image.ROOT);
    }

    private void update(Path path, long number) throws IOException {
        Inode inode = image.inode(number);
        Stat stat = Stat.of(path);
        if (inode.isFolder() && stat.is(Inode.Type.FOLDER)) {
            fill(path, inode, list(path, stat));
            setMetadata(path, inode);
        } else if (inode.isFile()
                && stat.is(Inode.Type.FILE)
                && stat.links == 1
                && inode.names().size() == 1) {
            boolean changed = permit(path, stat, OWNER_READ_WRITE);
            changed |= patch(path, inode.content());
            if (changed || stat.mode != inode.mode() || !stat.modified.equals(modified(inode)))
                setMetadata(path, inode);
        } else {
            delete(path);
            create(path, number);
        }
    }

    private void fill(Path path, Inode folder, List<Path> existing) throws IOException {
        Map<String, Long> missing = folder.entries();
        for (Path entry : existing) {
            Long number = missing.remove(entry.getFileName().toString());
            if (number == null) delete(entry);
            else update(entry, number);
        }
        for (var entry : missing.entrySet()) create(path.resolve(entry.getKey()), entry.getValue());
    }

    /** Updates an inode that the path has in both images, without reading it. */
    void change(Path path, long number, Image present) throws IOException {
        if (!changedInPlace.add(number)) return;
        stored.put(number, path);
        Inode inode = image.inode(number);
        Inode old = present.inode(number);
        boolean changed = inode.isFolder()
                ? changeEntries(path, number, present)
                : changePages(path, inode.content(), old.content());
        if (changed || inode.mode() != old.mode()) setMetadata(path, inode);
    }

    private boolean changeEntries(Path path, long folder, Image present) throws IOException {
        boolean changed = permit(path, Stat.of(path), OWNER_ALL);
        Map<String, Long> missing = image.inode(folder).entries();
        for (var entry : present.inode(folder).entries().entrySet()) {
            long number = entry.getValue();
            boolean wasRecreated = stored.containsKey(number) && !changedInPlace.contains(number);
            if (!wasRecreated && missing.remove(entry.getKey(), number)) {
                change(path.resolve(entry.getKey()), number, present);
            } else {
                delete(path.resolve(entry.getKey()));
                changed = true;
            }
        }
        for (var entry : missing.entrySet()) create(path.resolve(entry.getKey()), entry.getValue());
        return changed || !missing.isEmpty();
    }

    private boolean changePages(Path path, Content content, Content old) throws IOException {
        List<Long> pages = content.differingPages(old.resize(content.size()));
        if (pages.isEmpty() && content.size() == old.size()) return false;
        permit(path, Stat.of(path), OWNER_READ_WRITE);
        try (var file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            file.truncate(content.size());
            for (long page : pages) {
                long start = page * Page.SIZE;
                content.read(start, wanted.clear().limit((int) (content.endOf(page) - start)));
                flush(file, content.endOf(page));
            }
            if (file.size() < content.size()) file.write(ByteBuffer.allocate(1), content.size() - 1);
        }
        return true;
    }

    private void create(Path path, long number) throws IOException {
        Path first = stored.putIfAbsent(number, path);
        if (first != null) {
            Files.createLink(path, first);
            return;
        }
        Inode inode = image.inode(number);
        switch (inode.type()) {
            case FILE -> createFile(path, inode.content());
            case FOLDER -> fill(Files.createDirectory(path), inode, List.of());
            case SYMLINK -> SpecialFiles.createSymlink(path, inode.target());
            case FIFO, SOCKET -> SpecialFiles.create(path, inode.mode());
        }
        setMetadata(path, inode);
    }

    private void setMetadata(Path path, Inode inode) throws IOException {
        // Java may open a file to set its time, which blocks on a FIFO
        if (inode.isFile() || inode.isFolder()) Files.setLastModifiedTime(path, modified(inode));
        if (inode.type() != Inode.Type.SYMLINK) Files.setAttribute(path, MODE, inode.permissions());
        else Files.setAttribute(path, Inode.MODIFIED, modified(inode), LinkOption.NOFOLLOW_LINKS);
    }

    private FileTime modified(Inode inode) {
        return inode.attribute(Inode.MODIFIED) instanceof FileTime time ? time : now;
    }

    private void createFile(Path path, Content content) throws IOException {
        try (var file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            append(file, content, 0);
        }
    }

    /** Writes the content from the page at the file's end on. Pages of zeros become holes. */
    private void append(FileChannel file, Content content, long fileSize) throws IOException {
        long end = fileSize;
        wanted.clear();
        for (long number : content.blocks().minus(0, fileSize / Page.SIZE).pages()) {
            Page page = content.page(number);
            if (page.isZero()) continue;
            long start = number * Page.SIZE;
            if (start != end || !wanted.hasRemaining()) flush(file, end);
            end = content.endOf(number);
            page.copyTo(wanted, 0, (int) (end - start));
        }
        flush(file, end);
        if (end < content.size()) file.write(ByteBuffer.allocate(1), content.size() - 1);
    }

    /** Writes the buffered bytes, which end at this offset. */
    private void flush(FileChannel file, long end) throws IOException {
        wanted.flip();
        while (wanted.hasRemaining()) file.write(wanted, end - wanted.remaining());
        wanted.clear();
    }

    /** Returns whether the file was different. */
    private boolean patch(Path path, Content content) throws IOException {
        try (var file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long size = file.size();
            boolean changed = size != content.size();
            long common = Math.min(size, content.size());
            for (long at = 0; at < common; at += BUFFER_SIZE) {
                int length = (int) Math.min(BUFFER_SIZE, common - at);
                content.read(at, wanted.clear().limit(length));
                file.read(found.clear().limit(length), at);
                if (found.flip().equals(wanted.slice(0, length))) continue;
                flush(file, at + length);
                changed = true;
            }
            if (size > common) file.truncate(common);
            if (size < content.size()) append(file, content, size);
            return changed;
        }
    }

    private static void delete(Path path) throws IOException {
        Stat stat = Stat.of(path);
        if (stat.is(Inode.Type.FOLDER)) for (Path entry : list(path, stat)) delete(entry);
        Files.delete(path);
    }

    private static List<Path> list(Path folder, Stat stat) throws IOException {
        permit(folder, stat, OWNER_ALL);
        try (var entries = Files.list(folder)) {
            return entries.toList();
        }
    }

    /** Returns whether a permission was missing. */
    private static boolean permit(Path path, Stat stat, int permissions) throws IOException {
        if ((stat.mode & permissions) == permissions) return false;
        Files.setAttribute(path, MODE, permissions);
        return true;
    }
}
