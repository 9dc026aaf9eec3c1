package kit.simulated;

import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;

/** The client of the simulator's faults on the threads of one node. Each fault returns its id. */
public record SimulatedThreads(String node) {
    public static final String SERVICE = "threads";

    public String starve(int call, int micros) {
        return ask("starve", call, micros);
    }

    public String prioritize(int calls) {
        return ask("prioritize", calls);
    }

    /** The probe is given by its number in the simulator. */
    public String preempt(int longestMicros, String probe, List<String> functions) {
        return ask("preempt", longestMicros, probe, String.join(" ", functions));
    }

    /** Ends a fault. Returns its effect, if it has delayed a thread. */
    public Optional<String> end(String id) {
        return Optional.of(ask("end", id)).filter(effect -> !effect.isEmpty());
    }

    private String ask(String verb, Object... arguments) {
        return Simulator.ask(String.join(" ", SERVICE, verb, node, StringUtils.join(arguments, ' ')));
    }
}
