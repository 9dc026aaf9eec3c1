package hunt.execution;

import hunt.steps.Expectation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kit.simulated.SkippedTime;

/** The events of one episode, for the witnesses of situations. */
public final class Trace {
    private static final Pattern SNAPSHOT_FUNCTION = Pattern.compile(
            "(?i)(^|[.:])(handle|on|process|raft)?_?(install|send|receive|recv)_?snap(shot)?(_?(request|chunk))?$");
    private static final Pattern SNAPSHOT_LINE =
            Pattern.compile("(?i)\\b(install(ed|ing)|receiv(ed|ing)|sent|sending|getting) (\\w+ ){0,3}snapshot\\b");

    public final List<Hit> hits = new ArrayList<>();
    /** The actions that have succeeded. */
    public final Set<String> actions = ConcurrentHashMap.newKeySet();
    /** The expectations that were tested. */
    public final Set<Expectation> expectations = EnumSet.noneOf(Expectation.class);

    /** The most clients of one backlog. It is at most the number of that backlog's acknowledged writes. */
    public int largestBacklog;

    public boolean hadSilence;
    /** Whether an action was aimed at a node that a fault kept out of the cluster. It need not have succeeded. */
    public boolean hadActionOnAbsentNode;

    private final long beganNanos = SkippedTime.nanoTime();
    private boolean snapshotSent;

    public long elapsedMs() {
        return (SkippedTime.nanoTime() - beganNanos) / 1_000_000;
    }

    public void functionRan(String name) {
        snapshotSent |= SNAPSHOT_FUNCTION.matcher(name).find();
    }

    public void logged(String line) {
        snapshotSent |= showsTransfer(line);
    }

    public static boolean showsTransfer(String line) {
        return SNAPSHOT_LINE.matcher(line).find();
    }

    public boolean showsSnapshotTransfer() {
        return snapshotSent;
    }

    /** Whether all nodes were down, had stopped after different writes, and did not return together. */
    public boolean showsReturnsInTurn() {
        return count(hit -> hit.restarts() && hit.leftNoNode()) > 0
                && distinctAmongRestarts(hit -> hit.before().writes()) > 1
                && distinctAmongRestarts(hit -> hit.after().disabled()) > 2;
    }

    private long distinctAmongRestarts(Function<Hit, ?> part) {
        return hits.stream().filter(Hit::restarts).map(part).distinct().count();
    }

    /** How often one kind of fault has hit the same nodes. */
    public long mostRepeatsOfAFault() {
        return hits.stream()
                .mapToLong(hit ->
                        count(it -> it.kind().equals(hit.kind()) && it.nodes().equals(hit.nodes())))
                .max()
                .orElse(0);
    }

    public long count(Predicate<Hit> wanted) {
        return hits.stream().filter(wanted).count();
    }
}
