package hunt.planning;

import fault.CrashPointTries;
import hunt.clusters.Clusters;
import hunt.clusters.HuntedCluster;
import hunt.corpus.Explored;
import hunt.coverage.Coverage;
import hunt.execution.Trace;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import probe.NodeProbe;
import probe.Probes;

/** Records what the episodes have reached and tried, for the planner and the corpus (docs/internals/steering.md). */
final class Feedback {
    private static final String CRASH_POINTS = "crash-points";

    private final Probes probes;
    private final CrashPointTries crashPoints;
    private final Coverage coverage;
    private final Set<String> functions;

    Feedback(Clusters clusters, Coverage coverage, Explored earlier) {
        this.coverage = coverage;
        probes = clusters.probes;
        crashPoints = clusters.crashPoints;
        functions = new HashSet<>(probes.reached());
        probes.addTries(earlier.counts(Explored.FUNCTIONS));
        earlier.counts(CRASH_POINTS).forEach(crashPoints::add);
    }

    /** Takes stock after a start, a warm-up or a heal, so that no episode gets the credit for them. */
    void collectOutsideEpisodes(HuntedCluster cluster) {
        collect(cluster, new Trace(), List.of());
    }

    /** Records the situations since the last call. */
    synchronized void collect(HuntedCluster cluster, Trace trace, List<Situation> possible) {
        cluster.processes().forEach(node -> node.probe().ifPresent(NodeProbe::poll));
        if (probes.reached().size() > functions.size())
            for (String function : probes.reached()) if (functions.add(function)) trace.functionRan(function);
        cluster.logs().takeTemplates().values().forEach(trace::logged);

        List<Situation> witnessed =
                possible.stream().filter(it -> it.isWitnessedBy(trace)).toList();
        coverage.situationsSeen(possible, witnessed);
    }

    /** All that is known, with further counts of the hunt. */
    synchronized Explored explored(Map<String, Map<String, Integer>> others) {
        Map<String, Map<String, Integer>> counts = new HashMap<>(others);
        counts.put(Explored.FUNCTIONS, probes.tries());
        counts.put(CRASH_POINTS, crashPoints.counts());
        return new Explored(Map.of(Explored.FUNCTIONS, functions), counts);
    }
}
