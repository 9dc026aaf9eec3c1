package kit.text;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import kit.Leftovers;
import kit.Unchecked;
import org.apache.commons.lang3.function.FailableConsumer;

/**
 * Keeps a masked copy of each file in a private folder, where programs write their output and read their
 * configuration. Unlike a pipe, such a file never blocks a server or loses its last lines, and checks can read what
 * was really written.
 */
public final class MaskedMirror implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMillis(250);
    private static final int CHUNK_BYTES = 1 << 16;
    private static final int COMPARED_BYTES = 256;

    private final Path originals;
    private final Path copies;
    private final Map<Path, Copy> byOriginal = new HashMap<>();
    private boolean closed;

    private MaskedMirror(Path originals, Path copies) {
        this.originals = originals;
        this.copies = copies;
    }

    public static MaskedMirror start(Path originals, Path copies) {
        var mirror = new MaskedMirror(originals, copies);
        Thread.ofPlatform().daemon().name("masked-mirror").start(() -> {
            do LockSupport.parkNanos(PERIOD.toNanos());
            while (mirror.update());
        });
        return mirror;
    }

    /** Brings all copies up to date, apart from unfinished lines. Returns whether the mirror is still open. */
    public synchronized boolean update() {
        if (!closed) update(originals);
        return !closed;
    }

    /** A file that cannot be copied now, as on a full disk, is copied anew at the next update. */
    private void update(Path path) {
        try {
            var attributes = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.isDirectory()) Leftovers.entries(path).forEach(this::update);
            else if (attributes.isRegularFile())
                byOriginal.computeIfAbsent(path, Copy::new).update(attributes);
        } catch (IOException _) {
            byOriginal.remove(path);
        }
    }

    /** Copies a file that is written in one go, and deletes its original. */
    public synchronized void write(Path original, FailableConsumer<Path, IOException> writer) throws IOException {
        try {
            writer.accept(original);
        } finally {
            detach(copies.resolve(originals.relativize(original)));
        }
    }

    /** Completes this copy and deletes its original, so that the copy can be moved or deleted. */
    public synchronized void detach(Path copy) {
        if (!copy.startsWith(copies)) return;
        Path original = originals.resolve(copies.relativize(copy));
        update(original);
        for (Path file : Leftovers.tree(original).toList()) {
            Copy done = byOriginal.remove(file);
            if (done != null) Unchecked.quietly(done.masking::drain);
        }
        Leftovers.deleteTree(original);
    }

    /** Completes all copies, and deletes the private folder. */
    @Override
    public synchronized void close() {
        if (!closed) detach(copies);
        closed = true;
    }

    /** Holds no file open, since a case may have thousands. */
    private final class Copy extends OutputStream {
        private final Path original;
        private final Path target;
        private MaskingStream masking;
        private SecretIndex secrets;
        private FileTime modified;
        private long offset;
        private ByteBuffer beforeOffset;

        Copy(Path original) {
            this.original = original;
            target = copies.resolve(originals.relativize(original));
        }

        /** A secret that became known later is removed from the earlier lines, too. */
        void update(BasicFileAttributes now) throws IOException {
            boolean sameSecrets = Secrets.index().equals(secrets);
            if (sameSecrets && now.size() == offset && now.lastModifiedTime().equals(modified)) return;
            modified = now.lastModifiedTime();
            boolean isLog = target.toString().endsWith(".log");
            try (var in = new RandomAccessFile(original.toFile(), "r")) {
                if (!sameSecrets || !isLog || !readBeforeOffset(in).equals(beforeOffset)) restart();
                in.seek(offset);
                byte[] chunk = new byte[CHUNK_BYTES];
                for (int count; offset < now.size() && (count = in.read(chunk)) > 0; offset += count)
                    masking.write(chunk, 0, count);
                beforeOffset = readBeforeOffset(in);
            }
        }

        /** These bytes show whether a log was truncated, as by opening /dev/stderr for writing. */
        private ByteBuffer readBeforeOffset(RandomAccessFile in) throws IOException {
            byte[] before = new byte[(int) Math.min(offset, COMPARED_BYTES)];
            in.seek(offset - before.length);
            return ByteBuffer.wrap(before, 0, Math.max(0, in.read(before)));
        }

        private void restart() throws IOException {
            secrets = Secrets.index();
            offset = 0;
            masking = new MaskingStream(this, MaskedFiles.maskFor(target));
            Files.createDirectories(target.getParent());
            new FileOutputStream(target.toFile()).close();
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try (var out = new FileOutputStream(target.toFile(), true)) {
                out.write(bytes, from, length);
            }
        }
    }
}
