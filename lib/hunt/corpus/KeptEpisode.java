package hunt.corpus;

import java.util.List;
import java.util.Map;

/**
 * An episode that has reached something new.
 *
 * @param news the number of new features, by signal
 */
public record KeptEpisode(List<String> steps, int nodes, Map<String, Integer> news) {
    public KeptEpisode {
        steps = List.copyOf(steps);
        news = Map.copyOf(news);
        if (steps.isEmpty()) throw new IllegalArgumentException("it has no steps");
    }
}
