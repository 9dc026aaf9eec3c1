package links.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import kit.Unchecked;

/** Carries one direction of one connection in one thread, which reads on while bytes wait for their time. */
final class Flow implements Runnable {
    private static final int BUFFER_BYTES = 32 << 10;
    private static final int MOST_PIECES = 1024;
    /** A limited rate is carried in pieces that take so long. */
    private static final int PIECE_MS = 100;
    /** Bytes that wait heed a change of effects within this time. */
    private static final long LOOK_MS = 20;

    private static final long NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private final Socket from;
    private final Socket to;
    private final Supplier<Effects> effects;
    private final AtomicLong readBytes;
    private final OutputStream tape;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final Deque<Piece> waiting = new ArrayDeque<>();
    private final Map<Object, Long> bytesByLimit = new HashMap<>();
    private long lineFreeNanos = System.nanoTime();

    /** @param chance of its jitter, -1 to 1 */
    private record Piece(byte[] bytes, long atNanos, double chance) {
        static Piece of(byte[] bytes) {
            return new Piece(
                    bytes, System.nanoTime(), ThreadLocalRandom.current().nextDouble(-1, 1));
        }
    }

    Flow(Socket from, Socket to, Supplier<Effects> effects, AtomicLong readBytes, OutputStream tape) {
        this.from = from;
        this.to = to;
        this.effects = effects;
        this.readBytes = readBytes;
        this.tape = tape;
    }

    @Override
    public void run() {
        try {
            ProxyErrors.guard(this::carry);
        } finally {
            Unchecked.quietly(to::close);
        }
    }

    private void carry() throws IOException, InterruptedException {
        boolean more = true;
        while (!to.isClosed() && (more || !waiting.isEmpty())) {
            Effects now = effects.get();
            if (waiting.isEmpty()) {
                more = read(now.idleMs() == Effects.NEVER ? 0 : now.idleMs(), now);
                continue;
            }
            long waitMs = Math.min(LOOK_MS, Math.ceilDiv(dueNanos(waiting.peek(), now) - System.nanoTime(), NANOS));
            if (waitMs <= 0) pass(waiting.poll(), now);
            else if (more && waiting.size() < MOST_PIECES) more = read((int) waitMs, now);
            else Thread.sleep(waitMs);
        }
    }

    /** Counted from when the line was free, not from now: a limited rate makes up for pauses that took too long. */
    private long dueNanos(Piece piece, Effects now) {
        long delayed = piece.atNanos + (long) ((now.delayMs() + piece.chance * now.jitterMs()) * NANOS);
        return Math.max(delayed, Math.max(lineFreeNanos, piece.atNanos) + piece.bytes.length * NANOS / now.rateKBps());
    }

    /** Takes what comes within a time, or with 0 whenever it comes; false when nothing more is to be waited for. */
    private boolean read(int limitMs, Effects now) throws IOException {
        int most = (int) Math.min(BUFFER_BYTES, Math.min(BUFFER_BYTES, now.rateKBps()) * PIECE_MS);
        int length;
        try {
            from.setSoTimeout(limitMs);
            length = from.getInputStream().read(buffer, 0, most);
        } catch (SocketTimeoutException e) {
            return !waiting.isEmpty(); // else the connection has been idle for too long
        } catch (IOException e) {
            return false; // what came before is passed on all the same
        }
        if (length < 0) return false;
        readBytes.addAndGet(length);
        tape.write(buffer, 0, length);
        if (waiting.isEmpty() && effects.get() == Effects.NONE)
            to.getOutputStream().write(buffer, 0, length);
        else waiting.add(Piece.of(Arrays.copyOf(buffer, length)));
        return true;
    }

    private void pass(Piece piece, Effects now) throws IOException {
        lineFreeNanos = dueNanos(piece, now);
        if (now.silent()) return;
        if (now.resets()) reset();
        else writeWithin(now.dataLimits(), piece.bytes);
    }

    private void writeWithin(Map<Object, Long> limits, byte[] bytes) throws IOException {
        long room = Long.MAX_VALUE;
        for (var limit : limits.entrySet())
            room = Math.min(room, limit.getValue() - bytesByLimit.getOrDefault(limit.getKey(), 0L));
        int length = Math.clamp(room, 0, bytes.length);
        to.getOutputStream().write(bytes, 0, length);
        for (Object limit : limits.keySet()) bytesByLimit.merge(limit, (long) length, Long::sum);
        if (length >= room) to.close();
    }

    private void reset() throws IOException {
        for (Socket side : new Socket[] {from, to}) {
            side.setSoLinger(true, 0); // so that it sees a reset
            side.close();
        }
    }
}
