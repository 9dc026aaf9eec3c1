package links;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kit.verdict.KitFailure;
import links.wire.Wire;

/** Stands before a server, passes on what comes from either side as it is, and keeps it. */
public final class ByteRecorder implements AutoCloseable {
    private final List<Tape> tapes = new CopyOnWriteArrayList<>();
    private final Wire wire;

    /** Bytes of one direction of one connection. */
    private static final class Tape extends ByteArrayOutputStream {
        /** A case that says more than that cannot be judged. */
        private static final int MOST_BYTES = 64 << 20;

        @Override
        public synchronized void write(byte[] piece, int from, int length) {
            if (size() + length > MOST_BYTES)
                throw new KitFailure("byte recorder", "over " + MOST_BYTES + " bytes on one connection");
            super.write(piece, from, length);
        }
    }

    /** @param listen {@code host:port}, 0 for a free port; @param upstream the server's, which need not run yet */
    public ByteRecorder(String name, String listen, String upstream) {
        wire = new Wire(name, listen, Wire.to(upstream), this::tape);
    }

    private OutputStream tape() {
        var tape = new Tape();
        tapes.add(tape);
        return tape;
    }

    /** Where clients find it. */
    public String address() {
        return wire.address();
    }

    /** Whether a text was to be seen, as it is or in Base64, as some servers want it. */
    public boolean shows(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        String plain = new String(bytes, StandardCharsets.ISO_8859_1);
        String encoded = Base64.getEncoder().encodeToString(bytes);
        return tapes.stream()
                .map(tape -> tape.toString(StandardCharsets.ISO_8859_1))
                .anyMatch(said -> said.contains(plain) || said.contains(encoded));
    }

    /** Sum over all connections, in both directions. */
    public long bytes() {
        return tapes.stream().mapToLong(Tape::size).sum();
    }

    @Override
    public void close() {
        wire.close();
    }

    @Override
    public String toString() {
        return wire.toString();
    }
}
