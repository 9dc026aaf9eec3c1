package hunt.runs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import hunt.corpus.Explored;
import hunt.finding.Edits;
import hunt.steps.Script;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import kit.text.Json;
import search.ScheduleStep;

/**
 * The input of one run. After the same warm-up, equal orders give equal runs.
 *
 * @param seed of the draws and of the simulator's random streams
 * @param turn the number of a drawn run, by which settings take turns
 * @param known the results of earlier runs, which steer the draws
 * @param steps those of a script, or the names of the only faults to draw
 * @param edits stay in the simulator, so that the run is unchanged up to their moments
 */
public record Order(Kind kind, long seed, int turn, Explored known, List<String> steps, Edits edits) {
    public static final Order WARM_UP = of(Kind.WARM_UP);
    public static final Order END = of(Kind.END);

    public enum Kind {
        /** The first cluster, which comes before the checkpoint. */
        WARM_UP,
        DRAW,
        SCRIPT,
        /** The rest of the case, after its hunt. */
        END
    }

    private static Order of(Kind kind) {
        return new Order(kind, 0, 0, Explored.NOTHING, List.of(), Edits.NONE);
    }

    /** Without faults, the run draws from all that the hunt has. */
    public static Order draw(long seed, int turn, Explored known, List<String> faults) {
        return new Order(Kind.DRAW, seed, turn, known, faults, Edits.NONE);
    }

    public static Order of(Script script, long seed) {
        List<String> steps = script.steps().stream().map(ScheduleStep::toString).toList();
        return new Order(Kind.SCRIPT, seed, 0, Explored.NOTHING, steps, Edits.NONE);
    }

    public Order with(Edits others) {
        return new Order(kind, seed, turn, known, steps, others);
    }

    public Order withSeed(long other) {
        return new Order(kind, other, turn, known, steps, Edits.NONE);
    }

    /** The text for the simulated JVM. It lacks the edits, and is sorted, since hashed sets differ between JVMs. */
    public String innerJson() {
        ObjectNode json = Json.MAPPER.valueToTree(with(Edits.NONE));
        json.putObject("known")
                .putPOJO("features", new TreeMap<>(Maps.transformValues(known.features(), it -> new TreeSet<>(it))))
                .putPOJO("counts", new TreeMap<>(Maps.transformValues(known.counts(), it -> new TreeMap<>(it))));
        return Json.line(json);
    }

    public Script script() {
        return Script.ofLines(steps);
    }
}
