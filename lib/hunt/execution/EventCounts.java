package hunt.execution;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kit.simulated.Simulator;
import org.apache.commons.lang3.StringUtils;

/** The counts by which the simulator knows rare events. A hunt carries their sums from run to run. */
public final class EventCounts {
    private EventCounts() {}

    /** Begins a run with the counts of the earlier ones. */
    public static void add(Map<String, Integer> counts) {
        Simulator.ask("events load-counts " + StringUtils.join(new TreeMap<>(counts).entrySet(), "\n"));
    }

    /** The increments since the last call of either method. */
    public static Map<String, Integer> takeNew() {
        return Simulator.ask("events take-counts")
                .lines()
                .map(line -> StringUtils.split(line, '='))
                .collect(Collectors.toMap(pair -> pair[0], pair -> Integer.valueOf(pair[1])));
    }
}
