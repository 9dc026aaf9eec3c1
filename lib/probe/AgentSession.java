package probe;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kit.Unchecked;
import org.apache.commons.lang3.StringUtils;
import probe.agent.SharedFiles;

/** The events and flags of the agent in one JVM. */
final class AgentSession {
    private final FileInputStream events;
    private final ByteBuffer flags;
    private final JvmClasses classes;
    private final List<String> functions = new ArrayList<>();
    private final Map<String, List<Integer>> ids = new HashMap<>();
    private final BitSet reported = new BitSet();
    /** The last line, as far as it is written. Each char stands for a byte. */
    private String partial = "";

    /** Deletes the files once they are open, so that a kill leaves none. */
    AgentSession(Path eventFile, JvmClasses classes) throws IOException {
        this.classes = classes;
        Path flagFile = Path.of(StringUtils.substringBeforeLast(eventFile.toString(), ".") + SharedFiles.FLAGS);
        flags = SharedFiles.map(flagFile.toFile(), 2 * SharedFiles.MAX_FUNCTIONS);
        events = new FileInputStream(eventFile.toFile());
        Files.delete(eventFile);
        Files.delete(flagFile);
    }

    /** Returns the function at which a thread is held for this generation of the breakpoint. */
    Optional<String> readEvents(int generation) throws IOException {
        String text = partial + new String(events.readNBytes(events.available()), StandardCharsets.ISO_8859_1);
        int end = text.lastIndexOf('\n') + 1;
        partial = text.substring(end);
        String whole = new String(text.getBytes(StandardCharsets.ISO_8859_1), 0, end, StandardCharsets.UTF_8);
        Optional<String> hit = Optional.empty();
        for (String line : whole.lines().toList()) {
            String[] words = line.split(" ", 3);
            if (words[0].equals("code")) classes.addLocation(words[1]);
            else if (words[0].equals("function")) add(words[1], words[2]);
            else if (Integer.parseInt(words[2]) == generation)
                hit = Optional.of(functions.get(Integer.parseInt(words[1])));
        }
        return hit;
    }

    private void add(String function, String source) {
        ids.computeIfAbsent(function, _ -> new ArrayList<>()).add(functions.size());
        functions.add(function);
        classes.addLoaded(function, source);
    }

    boolean hasFunctions() {
        return !functions.isEmpty();
    }

    void reportCalls(Consumer<String> calls) {
        for (int id = reported.nextClearBit(0); id < functions.size(); id = reported.nextClearBit(id + 1)) {
            if (flags.get(2 * id + SharedFiles.SEEN) == 0) continue;
            reported.set(id);
            calls.accept(functions.get(id));
        }
    }

    void watch(String function) {
        for (int id : ids.getOrDefault(function, List.of())) {
            flags.put(2 * id + SharedFiles.SEEN, (byte) 0);
            reported.clear(id);
        }
    }

    void setArmed(String function, int purpose, boolean armed) {
        for (int id : ids.getOrDefault(function, List.of())) SharedFiles.setArmed(flags, id, purpose, armed);
    }

    void close() {
        Unchecked.quietly(events::close);
    }
}
