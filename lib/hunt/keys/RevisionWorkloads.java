package hunt.keys;

import cluster.Wait.Seen;
import driver.KeyValueServer.Client;
import driver.kv.Change;
import driver.kv.Range;
import driver.kv.Transaction;
import driver.kv.WatchSession;
import hunt.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import kit.Case;
import workload.LoadControl;
import workload.NodeErrors;
import workload.Op;
import workload.Workload;
import workload.WorkloadRunner;

/**
 * Draws the workloads of watches, transactions and leases that a store's driver supports (docs/reference/watches.md).
 */
public final class RevisionWorkloads {
    private static final String PROBED = "hunt-probes";

    private final Case c;
    private final List<Integer> nodes;
    private final KeyAccess access;
    private final AtomicLong highestRevision = new AtomicLong();
    private Offered offered;

    private record Offered(
            Optional<WatchWorkload.Support> watches, boolean ranges, boolean past, boolean compacts, boolean leases) {}

    /** Tries each optional method. */
    private record Probe() implements Op.Write<Client, Offered> {
        @Override
        public Offered send(Client client) throws Exception {
            var write = Transaction.of(List.of(Change.put(PROBED + "/k", "v")));
            long revision;
            try {
                revision = client.transact(write).revision();
            } catch (UnsupportedOperationException e) {
                return new Offered(Optional.empty(), false, false, false, false);
            }
            return new Offered(
                    watches(client),
                    offers(() -> client.readRange(Range.below(PROBED))),
                    offers(() -> client.readRange(Range.below(PROBED).at(revision))),
                    offers(() -> client.compactRevisions(revision)),
                    offers(() -> client.revokeLease(client.grantLease(LeaseWorkload.TTL))));
        }

        private static Optional<WatchWorkload.Support> watches(Client client) throws Exception {
            try (WatchSession session = client.openWatchSession()) {
                return Optional.of(new WatchWorkload.Support(
                        session.kinds().stream().sorted().toList(), session.isResumable()));
            } catch (UnsupportedOperationException e) {
                return Optional.empty();
            }
        }

        private static boolean offers(Case.Work request) throws Exception {
            try {
                request.run();
                return true;
            } catch (UnsupportedOperationException e) {
                return false;
            }
        }
    }

    /** Serves all rounds of one cluster. The nodes are those that clients ask. */
    public RevisionWorkloads(Case c, List<Integer> nodes, KeyAccess access) {
        this.c = c;
        this.nodes = nodes;
        this.access = access;
    }

    public List<Workload> in(Round round) {
        if (offered == null) offered = probe(round);
        var store = new RevisionedStore(round, access, nodes, new Compactor(offered.compacts()));
        List<Workload> drawn = new ArrayList<>();
        if (offered.watches().isPresent() && round.has("watches", "watch events"))
            drawn.add(new WatchWorkload(round, store, offered.watches().get()));
        if (offered.ranges() && round.has("transactions", "transactions"))
            drawn.add(new TransactionWorkload(round, store, offered.past(), highestRevision));
        if (offered.ranges() && offered.leases() && round.has("leases", "leases"))
            drawn.add(new LeaseWorkload(round, store));
        return drawn;
    }

    private Offered probe(Round round) {
        var attempts = new AtomicInteger();
        var errors = new NodeErrors();
        try (var runner = new WorkloadRunner(c, LoadControl.STEADY, 0)) {
            return round.await("the store takes each kind of request", () -> {
                int node = nodes.get(attempts.getAndIncrement() % nodes.size());
                var probe = runner.send(access.connector(), node, new Probe());
                if (probe.ok()) return Seen.done(probe.result());
                errors.add(probe);
                return Seen.notYet(errors.describe());
            });
        }
    }

    static String rangedParent(Round round) {
        return "ranged-" + round.name();
    }

    static String watchedParent(Round round) {
        return "watched-" + round.name();
    }

    /** The parents of the keys that the round's drawn workloads leave behind. Leased keys go on expiring. */
    static List<String> lastingRanges(Round round) {
        Map<String, String> chosen = round.choices().chosen();
        List<String> parents = new ArrayList<>();
        if ("on".equals(chosen.get("transactions"))) parents.add(rangedParent(round));
        if ("on".equals(chosen.get("watches"))) parents.add(watchedParent(round));
        return parents;
    }
}
