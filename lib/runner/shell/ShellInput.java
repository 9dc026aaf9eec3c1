package runner.shell;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The input of JShell, with two additions. Ctrl-D on an empty line ends it, which JShell does only on a terminal of its
 * own. And as JShell has no interface for further commands or for its snippets, {@code save FILE} is replaced by its
 * own {@code /save}, whose file a {@link CaseSaver} turns into a case.
 */
final class ShellInput extends InputStream {
    private static final Pattern COMMAND = Pattern.compile("\\s*save\\s+\"?([^\\s=(\"][^\"]*?)\"?;?\\s*");
    private static final String PASTE_BEGINS = "\u001b[200~";
    private static final String PASTE_ENDS = "\u001b[201~";
    private static final String ERASE_LINE = "\u0015";
    private static final String INTERRUPT = "\u0003";
    private static final int END_OF_INPUT = 4;
    private static final Pattern ARROW = Pattern.compile("\u001b[\\[O][A-D]");
    private static final Pattern ERASED = Pattern.compile("(?s)^.*[" + ERASE_LINE + INTERRUPT + "]");
    private static final Pattern BACKSPACE = Pattern.compile("(^|[^\u007f\b])[\u007f\b]");

    private final InputStream in;
    private final Optional<CaseSaver> saver;
    private final boolean isTyped;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private ByteBuffer pending = ByteBuffer.allocate(0);

    private ShellInput(InputStream in, Optional<CaseSaver> saver, boolean isTyped) {
        this.in = in;
        this.saver = saver;
        this.isTyped = isTyped;
    }

    /** Each key is passed on at once, so that the line must be erased before it is replaced. */
    static InputStream inKeys(InputStream keys, Optional<CaseSaver> saver) {
        return new ShellInput(keys, saver, true);
    }

    static InputStream inLines(InputStream lines, Optional<CaseSaver> saver) {
        return new ShellInput(lines, saver, false);
    }

    @Override
    public int read() throws IOException {
        while (!pending.hasRemaining()) {
            int next = in.read();
            if (isTyped && next == END_OF_INPUT && isLineEmpty()) return -1;
            if (next < 0 && (isTyped || line.size() == 0)) return next;
            if (next < 0 || ((next == '\n' || (isTyped && next == '\r')) && !isInPaste())) {
                pending = StandardCharsets.UTF_8.encode(endOfLine(next < 0 ? '\n' : (char) next));
            } else {
                line.write(next);
                if (isTyped) return next;
            }
        }
        return Byte.toUnsignedInt(pending.get());
    }

    /** One byte, since the next key may be long in coming. */
    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        return super.read(into, from, Math.min(1, length));
    }

    private boolean isLineEmpty() {
        return ARROW.matcher(edited(line.toString(StandardCharsets.UTF_8)))
                .replaceAll("")
                .isEmpty();
    }

    private boolean isInPaste() {
        String text = line.toString(StandardCharsets.UTF_8);
        return text.lastIndexOf(PASTE_BEGINS) > text.lastIndexOf(PASTE_ENDS);
    }

    /** Ends the current line, and returns the text that JShell has yet to read. */
    private String endOfLine(char enter) {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        Matcher command = COMMAND.matcher(edited(text));
        if (saver.isEmpty() || !command.matches()) return (isTyped ? "" : text) + enter;
        return (isTyped ? ERASE_LINE : "") + "/save -all " + saver.get().snippetsFor(command.group(1)) + enter;
    }

    private static String edited(String keys) {
        String text = ERASED.matcher(keys.replace(PASTE_BEGINS, "").replace(PASTE_ENDS, ""))
                .replaceFirst("");
        while (BACKSPACE.matcher(text).find()) text = BACKSPACE.matcher(text).replaceFirst("");
        return text;
    }
}
