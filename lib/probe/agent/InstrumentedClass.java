package probe.agent;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A class whose methods call the hook. One constant has the id of its first method, which differs in each JVM. */
final class InstrumentedClass {
    final int functionCount;
    /** One event "function" for each method. */
    final byte[] events;

    private final byte[] classFile;
    private final int constantOffset;

    InstrumentedClass(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        functionCount = in.getInt();
        constantOffset = in.getInt();
        events = new byte[in.getInt()];
        in.get(events);
        classFile = Arrays.copyOfRange(encoded, in.position(), encoded.length);
    }

    static byte[] encode(List<String> eventLines, byte[] classFile, int constantOffset) {
        byte[] events = String.join("", eventLines).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(3 * Integer.BYTES + events.length + classFile.length)
                .putInt(eventLines.size())
                .putInt(constantOffset)
                .putInt(events.length)
                .put(events)
                .put(classFile)
                .array();
    }

    /** The names of the methods with these events. */
    static List<String> functions(byte[] events) {
        List<String> names = new ArrayList<>();
        for (String event : new String(events, StandardCharsets.UTF_8).split("\n", -1))
            if (!event.isEmpty()) names.add(event.split(" ", 3)[1]);
        return names;
    }

    byte[] withFirstId(int id) {
        return ByteBuffer.wrap(classFile).putInt(constantOffset, id).array();
    }
}
