package kit.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.UnaryOperator;
import kit.text.SecretIndex.Scope;
import kit.text.SecretIndex.Span;

/** Masks whole lines, since a secret may straddle two writes. Flushing does not release an unfinished line. */
class MaskingStream extends OutputStream {
    private static final int MAX_LINE_BYTES = 16 << 20;
    private static final int MAX_KEY_BYTES = 16 << 10;

    private final OutputStream out;
    private final UnaryOperator<String> mask;
    private final StringBuilder pending = new StringBuilder();

    MaskingStream(OutputStream out, UnaryOperator<String> mask) {
        this.out = out;
        this.mask = mask;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) throws IOException {
        String added = new String(bytes, from, length, ISO_8859_1);
        int lineEnd = added.lastIndexOf('\n');
        pending.append(added);
        if (lineEnd >= 0) release(beforeUnfinishedKey(pending.length() - length + lineEnd + 1));
        else if (pending.length() > MAX_LINE_BYTES) release(cutBetweenSecrets());
    }

    /** A block of PEM is recognized only as a whole. */
    private int beforeUnfinishedKey(int end) {
        int begin = pending.lastIndexOf("-----BEGIN ", end);
        if (begin < 0 || end - begin > MAX_KEY_BYTES || pending.lastIndexOf("-----END ", end) > begin) return end;
        return pending.lastIndexOf("\n", begin) + 1;
    }

    private int cutBetweenSecrets() {
        SecretIndex index = Secrets.index();
        int cut = Math.max(0, pending.length() - index.longest());
        for (Span span : index.find(pending.toString(), Scope.BYTES))
            if (span.start() < cut && cut < span.end()) return span.end();
        return cut;
    }

    private void release(int length) throws IOException {
        if (length == 0) return;
        String text = pending.substring(0, length);
        pending.delete(0, length);
        out.write(mask.apply(text).getBytes(ISO_8859_1));
    }

    /** Writes the unfinished line. */
    synchronized void drain() throws IOException {
        release(pending.length());
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        try (out) {
            drain();
        }
    }
}
