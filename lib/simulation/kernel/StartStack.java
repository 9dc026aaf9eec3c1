package simulation.kernel;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** The data that exec puts on the stack of a program. The map has the addresses of the auxiliary values, by type. */
public record StartStack(List<String> arguments, List<String> environment, Map<Integer, Long> auxiliary) {
    static final StartStack OF_INIT = new StartStack(List.of("init"), List.of(), Map.of());

    static StartStack read(Memory memory, long stackPointer) {
        long next = stackPointer + Long.BYTES;
        List<String> arguments = strings(memory, next);
        next += (arguments.size() + 1L) * Long.BYTES;
        List<String> environment = strings(memory, next);
        next += (environment.size() + 1L) * Long.BYTES;
        Map<Integer, Long> auxiliary = new HashMap<>();
        for (int type = memory.readInt(next); type != 0; type = memory.readInt(next)) {
            auxiliary.put(type, next + Long.BYTES);
            next += 2 * Long.BYTES;
        }
        return new StartStack(arguments, environment, auxiliary);
    }

    private static List<String> strings(Memory memory, long pointers) {
        return LongStream.iterate(pointers, address -> address + Long.BYTES)
                .map(memory::readLong)
                .takeWhile(pointer -> pointer != 0)
                .mapToObj(memory::readString)
                .toList();
    }

    Optional<String> variable(String name) {
        String prefix = name + "=";
        return environment.stream()
                .filter(it -> it.startsWith(prefix))
                .map(it -> it.substring(prefix.length()))
                .findFirst();
    }
}
