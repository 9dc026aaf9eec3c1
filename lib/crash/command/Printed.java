package crash.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import crash.record.Event;
import crash.state.CrashState;
import crash.state.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import kit.Unchecked;

/** The command's standard output, or a prefix of it. A check gets it without the colors of a terminal. */
final class Printed {
    static final String VARIABLE = "PRINTED";
    static final Printed NOTHING = new Printed(new byte[0], 0);

    private static final Pattern COLORS = Pattern.compile("\\e\\[[0-9;]*[mK]");

    private final byte[] bytes;
    private final int length;

    private Printed(byte[] bytes, int length) {
        this.bytes = bytes;
        this.length = length;
    }

    static Printed read(Path file) {
        byte[] bytes = Unchecked.get("cannot read " + file, () -> Files.readAllBytes(file));
        return new Printed(bytes, bytes.length);
    }

    /** The output before the first crash that led to this state. A recovery adds none. */
    static Printed before(CrashState<Printed> state) {
        CrashState<Printed> first = state.chain().getFirst();
        return upTo(first.run(), first.position());
    }

    static Printed upTo(Run<Printed> run, int position) {
        Printed all = run.promises();
        for (Event event : run.recording().events().subList(0, position + 1).reversed())
            if (event instanceof Event.Output output)
                return new Printed(all.bytes, (int) Math.min(all.length, output.printedBytes()));
        return NOTHING;
    }

    int length() {
        return length;
    }

    String text() {
        return new String(plain(), UTF_8);
    }

    void write(Path file) throws IOException {
        Files.write(file, plain());
    }

    private byte[] plain() {
        return COLORS.matcher(new String(bytes, 0, length, ISO_8859_1))
                .replaceAll("")
                .getBytes(ISO_8859_1);
    }
}
