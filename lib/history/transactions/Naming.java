package history.transactions;

import static history.transactions.Relation.*;

/** What people call a cycle, and what it comes to. */
enum Naming {
    STALE_READ("stale read", "So it did not see what was committed before it began."),
    FORGOTTEN_COMMIT("commit forgotten within a session", "So the client did not see what it had done itself."),
    AGAINST_TIME("order against time", "So what was committed first would have to come later."),
    WRITES_BY_TURNS("writes by turns", "So they wrote over each other while neither was done."),
    CIRCULAR_READS("circular reads", "So each would have to be committed before the other."),
    LOST_UPDATE("lost update", "So one wrote without having seen what the other wrote: that update is lost."),
    READ_SKEW(
            "read skew",
            "So what was read is not from one moment: a part is from before a commit, another from after it."),
    LONG_FORK(
            "long fork",
            "So what one saw as done, another saw as still to come: they do not agree in which order others were"
                    + " committed."),
    WRITE_SKEW("write skew", "So each came first, and no order of the two explains it."),
    NO_ORDER("no serial order", "So each came before the next, and the last before the first: no order explains it.");

    final String words;
    final String meaning;

    Naming(String words, String meaning) {
        this.words = words;
        this.meaning = meaning;
    }

    static Naming of(Cycle cycle, IndexedHistory book, Level refuted) {
        boolean pair = cycle.length() == 2;
        long unseen = cycle.count(READ_BEFORE);
        if (cycle.count(ENDED_BEFORE) > 0) return pair && unseen == 1 ? STALE_READ : AGAINST_TIME;
        if (cycle.count(SAME_CLIENT) > 0) return pair && unseen == 1 ? FORGOTTEN_COMMIT : AGAINST_TIME;
        if (unseen == 0) return cycle.count(WROTE_BEFORE) == cycle.length() ? WRITES_BY_TURNS : CIRCULAR_READS;
        if (pair && cycle.count(WAS_READ_BY) == 0 && oneObject(cycle, book)) return LOST_UPDATE;
        if (unseen == 1) return READ_SKEW;
        if (refuted == Level.REPEATABLE_READ) return LONG_FORK;
        return pair ? WRITE_SKEW : NO_ORDER;
    }

    private static boolean oneObject(Cycle cycle, IndexedHistory book) {
        return cycle.links().stream()
                        .mapToInt(l -> book.objects[l.access()])
                        .distinct()
                        .count()
                == 1;
    }
}
