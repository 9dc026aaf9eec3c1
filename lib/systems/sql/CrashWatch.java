package systems.sql;

import static hunt.Counterexamples.noneAgainst;
import static kit.FailureKind.safety;

import cluster.Node;
import hunt.ServerSignals;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.Case;
import kit.Result;
import nemesis.kinds.FaultKinds;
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
    private final Map<Postmaster, Set<Long>> checkpointers = new HashMap<>();
    private final List<String> crashes = new ArrayList<>();
    /** The number of the case's faults at the last check. */
    private int earlierFaults;

    private record Postmaster(int node, String startTime) {}

    CrashWatch(Case c) {
        this.c = c;
        earlierFaults = c.faults().size();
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
        if (known.add(checkpointer) && known.size() > 1)
            crashes.add("node " + postmaster.node() + " restarted its processes after one of them had crashed");
    }

    /** Fails the case for the crashes since the last call, unless a fault such as a full disk excuses them. */
    synchronized void check(List<? extends Node> nodes) {
        List<String> reports = new ArrayList<>();
        // a hunt reads the logs itself
        if (!Choices.isHunt(c)) nodes.forEach(node -> reports.addAll(signals.newReports(node.id(), node.log())));
        List<String> restarts = List.copyOf(crashes);
        crashes.clear();
        List<Result.FaultResult> faults = c.faults();
        boolean excused = faults.stream().skip(earlierFaults).anyMatch(CrashWatch::excusesCrash);
        earlierFaults = faults.size();
        if (excused) return;
        if (!reports.isEmpty()) c.check("server.reports-no-bug", reports, safety(noneAgainst("no crash in a log")));
        if (!restarts.isEmpty()) c.check("cluster.no-node-ends-by-itself", restarts, safety(noneAgainst("no crash")));
    }

    private static boolean excusesCrash(Result.FaultResult fault) {
        return FaultKinds.ALL.stream()
                .anyMatch(kind -> kind.excusesCrash() && kind.faultNames().contains(fault.name()));
    }
}
