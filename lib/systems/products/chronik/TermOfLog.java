package systems.products.chronik;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** The Raft term of one node, which it tells in its log alone: {@code became leader at term 3} (docs/contracts/log.md#how-chronik-is-run). */
final class TermOfLog {
    private static final Pattern TERM = Pattern.compile("became (?:leader|follower|candidate|pre-candidate) at term (\\d+)");
    private static final int LONGEST_BYTES = 4 << 20;
    private final Path log;
    private long read;
    private OptionalInt term = OptionalInt.empty();

    TermOfLog(Path log) { this.log = log; }

    /** As the last such line has it; reads what was written since the last call. */
    synchronized OptionalInt now() {
        try (var file = Files.newInputStream(log)) {
            file.skipNBytes(read);
            String text = new String(file.readNBytes(LONGEST_BYTES), StandardCharsets.ISO_8859_1);
            String lines = text.substring(0, text.lastIndexOf('\n') + 1);
            read += lines.length();
            TERM.matcher(lines).results().forEach(m -> term = OptionalInt.of(Integer.parseInt(m.group(1))));
        } catch (IOException e) {
            // there is no log yet
        }
        return term;
    }
}
