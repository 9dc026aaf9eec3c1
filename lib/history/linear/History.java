package history.linear;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kit.Unchecked;
import kit.text.MaskedFiles;

/** What clients asked of a key-value store and what they were told, in the order of the calls. */
public record History(List<Operation> operations) {

    /** Takes them in any order. Gets without an answer tell nothing and are left out. */
    public History {
        operations = operations.stream().filter(o -> o.ok() || !o.action().reads()).sorted(Comparator.comparingLong(Operation::callNanos).thenComparingInt(Operation::number)).toList();
    }

    /** Reads what a {@link Recorder} wrote, also where it was killed in the middle of a line: what has no end has an unknown outcome. */
    public static History read(Path file) { return OperationLines.read(file); }

    /** As {@link #read}. An IllegalArgumentException names the line that is no part of a history. */
    public static History parse(List<String> lines) { return OperationLines.parse(lines); }

    /** The operations on each key, keys in the order of their first call. Linearizability is decided key by key (Herlihy and Wing 1990, theorem 1). */
    public Map<String, List<Operation>> byKey() {
        return operations.stream().collect(Collectors.groupingBy(Operation::key, LinkedHashMap::new, Collectors.toList()));
    }

    /** Writes it as {@link #read} takes it, with its operations numbered anew. */
    public void write(Path file) {
        List<String> lines = new ArrayList<>();
        for (Operation o : operations) {
            var numbered = new Operation(lines.size() / 2, o.client(), o.node(), o.key(), o.batch(), o.action(),
                o.outcome(), o.answer(), o.callNanos(), o.returnNanos());
            lines.addAll(List.of(OperationLines.begun(numbered), OperationLines.ended(numbered)));
        }
        Unchecked.run(() -> MaskedFiles.write(file, lines));
    }
}
