package systems.sql;

import cluster.LossyDisks;
import cluster.Node;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import hunt.Counterexamples;
import hunt.signals.DiskExcuse;
import hunt.signals.NewLines;
import hunt.signals.ServerSignals;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Counterexample;
import kit.Result;
import kit.Symptom;
import kit.verdict.Blame;
import search.Choices;

/**
 * Finds the crashes that a node's process survives. It watches no process, since a supervisor such as Patroni also restarts
 * a sound database.
 */
final class CrashWatch {
    private static final String CHECKPOINTER = "select extract(epoch from pg_postmaster_start_time()), pid"
            + " from pg_stat_activity where backend_type = 'checkpointer'";

    private final Case c;
    private final ServerSignals signals = new ServerSignals();
    private final NewLines lines = new NewLines();
    private final Map<String, DiskEvidence> evidence = new HashMap<>();
    private final Map<Postmaster, Set<Long>> checkpointers = new HashMap<>();
    private final List<Crash> crashes = new ArrayList<>();
    /** The number of the case's faults at the last check. */
    private int earlierFaults;

    private long lastCheckMs;

    /** It happened at this time of the case, or before. */
    private record Crash(int node, long seenMs) {}

    private record Postmaster(int node, String startTime) {}

    CrashWatch(Case c) {
        this.c = c;
        earlierFaults = c.faults().size();
        lastCheckMs = c.elapsedMs();
    }

    /** PostgreSQL replaces its checkpointer without a restart only when one of its processes has crashed. */
    void sample(int node, Connection postgres) throws SQLException {
        try (var statement = postgres.createStatement();
                var rows = statement.executeQuery(CHECKPOINTER)) {
            if (rows.next()) saw(new Postmaster(node, rows.getString(1)), rows.getLong(2));
        } catch (SQLException e) {
            // other servers with this protocol need not know the query
            if (postgres.isClosed()) throw e;
            if (!postgres.getAutoCommit()) postgres.rollback();
        }
    }

    private synchronized void saw(Postmaster postmaster, long checkpointer) {
        Set<Long> known = checkpointers.computeIfAbsent(postmaster, _ -> new HashSet<>());
        if (known.add(checkpointer) && known.size() > 1) crashes.add(new Crash(postmaster.node(), c.elapsedMs()));
    }

    /** Fails the case for the crashes since the last call, unless a fault such as a full disk explains them. */
    synchronized void check(List<? extends Node> nodes, IntFunction<Node> byId) {
        List<Result.FaultResult> faults = takeExcuses();
        List<Counterexample> reports = new ArrayList<>();
        for (Node node : nodes) reports.addAll(unexplainedReports(node, faults));
        List<Counterexample> restarts = crashes.stream()
                .filter(crash -> !isExplained(crash, byId.apply(crash.node()).id(), faults))
                .map(Crash::node)
                .map(id -> Symptom.of("restart of processes")
                        .onNode(id)
                        .shownBy("node " + id + " restarted its processes after one of them had crashed"))
                .toList();
        crashes.clear();
        // a hunt reads the logs itself
        if (Choices.isHunt(c)) reports.clear();
        Counterexamples.checkNone(c, "server.reports-no-bug", 0, reports, "no crash in a log");
        Counterexamples.checkNone(c, Blame.CRASHED, 0, restarts, "no crash");
    }

    private List<Counterexample> unexplainedReports(Node node, List<Result.FaultResult> faults) {
        Set<DiskExcuse> excuses = excusesOf(node.id(), Long.MAX_VALUE, faults);
        if (excuses.isEmpty()) evidence.remove(node.id());
        DiskEvidence seen = evidence.computeIfAbsent(node.id(), _ -> new DiskEvidence());
        lines.read(node.log(), false, seen::read);
        List<Counterexample> reports = new ArrayList<>(signals.newReports(node.id(), node.log()));
        reports.removeIf(report -> seen.explains(report, excuses));
        return reports;
    }

    /** A restart has no report of its own, so the log has to show its cause. */
    private boolean isExplained(Crash crash, String node, List<Result.FaultResult> faults) {
        Set<DiskExcuse> excuses = excusesOf(node, crash.seenMs(), faults);
        if (excuses.isEmpty()) return false;
        DiskEvidence seen = evidence.getOrDefault(node, new DiskEvidence());
        if (seen.hasUnexplainedReport()) return false;
        if (!excuses.contains(DiskExcuse.DAMAGE) && !seen.hasExplainedReport())
            c.untested("node " + crash.node() + " restarted its processes after a disk fault, and its output does not"
                    + " show whether that was the cause: let the server log to its standard error");
        return true;
    }

    /** Returns the disk faults that were in effect since the last check. Damage is done once, and does not last. */
    private List<Result.FaultResult> takeExcuses() {
        long nowMs = c.elapsedMs();
        List<Result.FaultResult> faults = c.faults();
        Stream<Result.FaultResult> lasting = faults.stream()
                .limit(earlierFaults)
                .filter(fault -> fault.untilMs() == null || fault.untilMs() > lastCheckMs)
                .filter(fault -> has(fault, Trait.DAMAGES_NODE.negate()));
        List<Result.FaultResult> excuses = Stream.concat(
                        lasting, faults.stream().skip(earlierFaults))
                .filter(fault -> has(fault, Trait.EXCUSES_CRASH))
                .toList();
        earlierFaults = faults.size();
        lastCheckMs = nowMs;
        return excuses;
    }

    /** The excuses of the faults that began on this node's disk before the given time. */
    private Set<DiskExcuse> excusesOf(String node, long seenMs, List<Result.FaultResult> faults) {
        return LossyDisks.find(c, node).stream()
                .flatMap(disk -> faults.stream().filter(fault -> fault.target().equals(disk.name())))
                .filter(fault -> fault.atMs() < seenMs)
                .map(fault -> has(fault, Trait.DAMAGES_NODE.negate()) ? DiskExcuse.FAILED_CALL : DiskExcuse.DAMAGE)
                .collect(Collectors.toSet());
    }

    private static boolean has(Result.FaultResult fault, Predicate<FaultKind> trait) {
        return FaultKinds.ALL.stream()
                .anyMatch(kind ->
                        trait.test(kind) && kind.description().faultNames().contains(fault.name()));
    }
}
