package fault;

import java.util.List;
import kit.NoWitness;
import links.Impairment;
import links.Link;
import links.Links;

/**
 * What is sent over links arrives later; answers on the same connections do not, so that both links of a pair are needed for both
 * directions. Witnesses: the proxies carry the toxics, and no answer to a probe comes sooner; undone, they do not.
 *
 * @param jitterMs up to so much more or less, at most {@code latencyMs}
 */
public record Latency(Links links, List<Link> over, int latencyMs, int jitterMs) implements LinkFault {
    @Override public Witness inject() {
        if (latencyMs <= 0 || jitterMs < 0 || jitterMs > latencyMs) throw new NoWitness("a latency of " + latencyMs + " ms ± " + jitterMs + " ms is none");
        return LinkFault.inject(links, over, new Impairment.Delay(latencyMs, jitterMs), "take " + (latencyMs - jitterMs) + " ms and more");
    }
}
