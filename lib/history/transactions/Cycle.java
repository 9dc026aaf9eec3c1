package history.transactions;

import java.util.List;

/** Transactions each of which comes before the next one, and the last one before the first. */
record Cycle(List<Link> links) {

    /** @param access that shows it: the read, or the later write; without meaning where it is about time */
    record Link(int from, int to, Relation relation, int access) {}

    int length() {
        return links.size();
    }

    long count(Relation relation) {
        return links.stream().filter(l -> l.relation() == relation).count();
    }

    List<Integer> transactions() {
        return links.stream().map(Link::from).distinct().toList();
    }
}
