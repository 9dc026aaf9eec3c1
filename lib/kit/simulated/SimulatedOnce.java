package kit.simulated;

import java.util.function.Supplier;
import kit.Digests;
import kit.Unchecked;
import kit.text.Json;

/**
 * Caches the result of work that needs simulated servers, such as the check of a driver. The simulation that did the
 * work is discarded and the case starts again, so its run is the same with a cold cache.
 */
public final class SimulatedOnce {
    /** The control service. The verb is a key; a JSON value after it is stored, and without one it is looked up. */
    public static final String SERVICE = "once";

    private SimulatedOnce() {}

    /** Only for a simulated JVM. An exception of the work is thrown as usual, and nothing is cached. */
    public static String get(String key, Supplier<String> work) {
        String request = SERVICE + " " + Digests.sha256OfText(key);
        String known = Simulator.ask(request);
        String json = known.isEmpty() ? Simulator.ask(request + " " + Json.line(work.get())) : known;
        return Unchecked.get(() -> Json.MAPPER.readValue(json, String.class));
    }
}
