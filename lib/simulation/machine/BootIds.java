package simulation.machine;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import simulation.kernel.Kernel;
import simulation.kernel.RandomStream;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;

/** The boot id of each node, which changes at a power loss. */
final class BootIds {
    private final Kernel kernel;
    private final Map<String, Integer> rebootsByNode = new HashMap<>();
    private final Set<String> readers = new HashSet<>();

    private BootIds(Kernel kernel) {
        this.kernel = kernel;
    }

    static BootIds install(Kernel kernel) {
        var ids = new BootIds(kernel);
        kernel.serve("machine", ids::answer);
        return ids;
    }

    private String answer(SimThread caller, String verb, String node) {
        return switch (verb) {
            case "reboot" -> String.valueOf(rebootsByNode.merge(node, 1, Integer::sum));
            case "has-shown-boot-id" -> String.valueOf(readers.contains(node));
            default -> throw new IllegalArgumentException("unknown verb " + verb);
        };
    }

    String read(SimProcess reader) {
        String node = reader.node().name();
        readers.add(node);
        String purpose = "boot id " + rebootsByNode.getOrDefault(node, 0) + " of " + node;
        return Randomness.uuid(new RandomStream(kernel.seed(), purpose)) + "\n";
    }
}
