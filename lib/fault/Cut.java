package fault;

import java.util.List;
import java.util.Set;
import links.Link;
import links.Links;

/**
 * Links carry nothing. Witnesses: each of their proxies reads as disabled or carries the toxics, a probe over it is refused or meets
 * silence, and all other links answer; undone, all are enabled, without toxics, and answer.
 */
public record Cut(Links links, List<Link> over, CutMode mode) implements LinkFault {
    /** These nodes stay together, cut off from all others, in both directions. */
    public static Cut isolating(Links links, CutMode mode, Set<String> nodes) { return new Cut(links, links.isolating(nodes), mode); }

    @Override public Witness inject() { return LinkFault.inject(links, over, mode.impairment, mode.words); }
}
