package history.linear;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A few operations that contradict each other whatever else happens, since their values are their own; to be planted into a legal history. */
enum Contradictions {
    STALE_READ,
    LOST_WRITE,
    LOST_UPDATE,
    NEVER_WRITTEN,
    UNKNOWN_WRITE_TWICE;

    private static final int ROOM = 100;
    private static final Action FIRST = new Action.Set("planted 1");
    private static final Action SECOND = new Action.Set("planted 2");

    /** @param legal operations of one key; the moments between them become longer */
    List<Operation> plantedInto(List<Operation> legal, Random random) {
        List<Operation> all = new ArrayList<>();
        for (Operation o : legal)
            all.add(new Operation(
                    o.number(),
                    o.client(),
                    o.node(),
                    o.key(),
                    0,
                    o.action(),
                    o.outcome(),
                    o.answer(),
                    ROOM * o.callNanos(),
                    ROOM * o.returnNanos()));
        long[] now = {ROOM * legal.get(random.nextInt(legal.size())).callNanos()};
        switch (this) {
            case STALE_READ ->
                then(
                        all,
                        now,
                        FIRST,
                        Answer.done(),
                        SECOND,
                        Answer.done(),
                        new Action.Get(),
                        Answer.read("planted 2"),
                        new Action.Get(),
                        Answer.read("planted 1"));
            case LOST_WRITE ->
                then(all, now, FIRST, Answer.done(), SECOND, Answer.done(), new Action.Get(), Answer.read("planted 1"));
            case LOST_UPDATE ->
                then(
                        all,
                        now,
                        FIRST,
                        Answer.done(),
                        new Action.Cas("planted 1", "v1"),
                        Answer.applied(true),
                        new Action.Cas("planted 1", "v0"),
                        Answer.applied(true));
            case NEVER_WRITTEN -> then(all, now, new Action.Get(), Answer.read("planted 1"));
            case UNKNOWN_WRITE_TWICE ->
                then(
                        all,
                        now,
                        FIRST,
                        null,
                        new Action.Get(),
                        Answer.read("planted 1"),
                        SECOND,
                        Answer.done(),
                        new Action.Get(),
                        Answer.read("planted 1"));
        }
        return all;
    }

    /** Actions and their answers, one after the other; null where the outcome is unknown. */
    private static void then(List<Operation> all, long[] now, Object... told) {
        for (int i = 0; i < told.length; i += 2) {
            now[0] += 2 + 7 * i;
            var answer = (Answer) told[i + 1];
            all.add(new Operation(
                    all.size(),
                    "planter",
                    "node 1",
                    "k",
                    0,
                    (Action) told[i],
                    answer == null ? Outcome.UNKNOWN : Outcome.OK,
                    answer,
                    now[0],
                    now[0] + 1));
        }
    }
}
