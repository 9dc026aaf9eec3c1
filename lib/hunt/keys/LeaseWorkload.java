package hunt.keys;

import cluster.Wait.Seen;
import driver.KeyValueServer.Client;
import driver.kv.Change;
import driver.kv.Range;
import driver.kv.Transaction;
import hunt.Round;
import hunt.keys.Violations.Clause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import kit.Case;
import kit.Symptom;
import workload.Caller;
import workload.ClientGroup;
import workload.Event;
import workload.Generator;
import workload.Op;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/**
 * Holders attach keys to leases, and renew, revoke or abandon them. Reads show when the keys go
 * (docs/reference/watches.md).
 */
final class LeaseWorkload implements Workload {
    static final Duration TTL = Duration.ofSeconds(1);

    private static final Clause LASTS = new Clause("lease.lasts-its-time", "keys that stay for their lease's time");
    private static final Clause RENEWED = new Clause("lease.renewal-extends-it", "keys that stay after a renewal");
    private static final Clause TOGETHER = new Clause("lease.keys-go-together", "all keys of a lease, or none");
    private static final Clause GONE = new Clause("lease.keys-stay-gone", "no key after the end of its lease");

    private static final int REST_MS = 50;
    private static final int LEAN_REST_MS = 150;
    private static final int MAX_HELD = 3;
    private static final int LONG_HOLD_TURNS = 60;

    record GrantLease() implements Op.Write<Client, String> {
        @Override
        public String send(Client client) throws Exception {
            return client.grantLease(TTL);
        }
    }

    record AttachKeys(String lease, List<String> keys) implements Op.Write<Client, Long> {
        @Override
        public Long send(Client client) throws Exception {
            List<Change> puts = keys.stream().map(key -> Change.put(key, lease)).toList();
            return client.transact(new Transaction(Map.of(), puts, lease)).revision();
        }
    }

    /** A leader may answer it alone, so a hunt does not count it as a write. */
    record RenewLease(String lease) implements Op.Read<Client, Boolean> {
        @Override
        public Boolean send(Client client) throws Exception {
            return client.renewLease(lease);
        }

        @Override
        public List<String> servedFeatures(Boolean renewed) {
            return renewed ? requiredFeatures() : List.of();
        }
    }

    record RevokeLease(String lease) implements Op.Write<Client, Void> {
        @Override
        public Void send(Client client) throws Exception {
            client.revokeLease(lease);
            return null;
        }
    }

    record Present(long revision, Set<String> keys) {}

    record ReadLeased(String parent) implements Op.Read<Client, Present> {
        @Override
        public Present send(Client client) throws Exception {
            Range.Result found = client.readRange(Range.below(parent));
            return new Present(
                    found.revision(), found.entries().stream().map(Change::key).collect(Collectors.toSet()));
        }
    }

    /** A lease whose keys were attached. Only its holder changes it. */
    static final class Lease {
        final String id;
        final List<String> keys;
        final long attachedAt;
        final long grantedUntilNanos;
        volatile long renewedUntilNanos;
        int turnsLeft;

        Lease(Event<GrantLease, String> grant, Event<AttachKeys, Long> attach, int turns) {
            id = grant.result();
            keys = attach.op().keys();
            attachedAt = attach.result();
            grantedUntilNanos = grant.callNanos() + TTL.toNanos();
            renewedUntilNanos = grantedUntilNanos;
            turnsLeft = turns;
        }

        /**
         * A renewal needs no quorum, so its time counts from the read before it, which had one. A late renewal does not
         * count: the expiry may be under way.
         */
        void extend(Event<?, ?> read, Event<RenewLease, Boolean> renewal) {
            if (renewal.ok() && renewal.result() && renewal.returnNanos() < renewedUntilNanos)
                renewedUntilNanos = read.callNanos() + TTL.toNanos();
        }

        long keysIn(Present present) {
            return keys.stream().filter(present.keys()::contains).count();
        }
    }

    private final Round round;
    private final RevisionedStore store;
    private final ReadLeased readAll;
    private final AtomicInteger numbers = new AtomicInteger();
    private final Queue<Lease> leases = new ConcurrentLinkedQueue<>();

    LeaseWorkload(Round round, RevisionedStore store) {
        this.round = round;
        this.store = store;
        readAll = new ReadLeased("leased-" + round.name());
    }

    /** Holders keep their pace under any load, which bounds the number of leases. */
    @Override
    public List<ClientGroup<?>> clients() {
        return List.of(ClientGroup.background(
                        "holder", store.connector(), store.nodes(), Generator.perClient(_ -> new Holder()))
                .impatient()
                .count(store.nodes().size())
                .restingMs(round.isLean() ? LEAN_REST_MS : REST_MS)
                .roaming());
    }

    private final class Holder implements Generator<Client> {
        private final List<Lease> held = new ArrayList<>();

        @Override
        public void next(Caller<Client> caller) {
            var read = caller.send(readAll);
            if (!read.ok()) return;
            for (Lease lease : List.copyOf(held)) {
                if (lease.turnsLeft-- == 0) {
                    held.remove(lease);
                    if (caller.dice().chance(50)) caller.send(new RevokeLease(lease.id));
                } else if (caller.dice().chance(30)) lease.extend(read, caller.send(new RenewLease(lease.id)));
            }
            if (held.size() < MAX_HELD) acquire(caller);
        }

        private void acquire(Caller<Client> caller) {
            var grant = caller.send(new GrantLease());
            if (!grant.ok()) return;
            String name = readAll.parent() + "/k" + numbers.incrementAndGet();
            var attach = caller.send(new AttachKeys(grant.result(), List.of(name + "a", name + "b")));
            if (!attach.ok()) return;
            int turns = caller.dice().between(0, caller.dice().chance(30) ? LONG_HOLD_TURNS : 2);
            var lease = new Lease(grant, attach, turns);
            held.add(lease);
            leases.add(lease);
        }
    }

    /** Awaits only the leases whose time is over already, so that the round stays short. */
    @Override
    public void finish(WorkloadRunner runner) {
        long now = System.nanoTime();
        List<Lease> due =
                leases.stream().filter(lease -> lease.renewedUntilNanos < now).toList();
        store.awaitAtAnyNode("the keys of expired leases are gone", node -> {
            var read = runner.send(store.connector(), node, readAll);
            if (!read.ok()) return Seen.notYet(read.error());
            List<String> left = due.stream()
                    .filter(it -> it.keysIn(read.result()) > 0)
                    .map(it -> it.id)
                    .toList();
            return Seen.when(left.isEmpty(), "node " + node + " has keys of the leases " + left);
        });
        round.checked("ended leases", due.size());
    }

    @Override
    public void check(Case c, OpHistory history) {
        checkLeases(c, List.copyOf(leases), history);
        round.checked("leases", leases.size());
    }

    static void checkLeases(Case c, List<Lease> leases, OpHistory history) {
        var violations = new Violations();
        var reads = history.ok(ReadLeased.class).stream()
                .sorted(Comparator.comparingLong(read -> read.result().revision()))
                .toList();
        var revocations = history.of(RevokeLease.class).stream()
                .filter(revocation -> !revocation.rejected())
                .collect(Collectors.groupingBy(revocation -> revocation.op().lease()));
        for (Lease lease : leases) checkLease(lease, reads, revocations.getOrDefault(lease.id, List.of()), violations);
        violations.report(c, LASTS, RENEWED, TOGETHER, GONE);
    }

    private static void checkLease(
            Lease lease,
            List<Event<ReadLeased, Present>> reads,
            List<Event<RevokeLease, Void>> revocations,
            Violations violations) {
        boolean wasGone = false;
        for (var read : reads) {
            if (read.result().revision() < lease.attachedAt) continue;
            long present = lease.keysIn(read.result());
            if (read.returnNanos() < lease.grantedUntilNanos) violations.examined(LASTS);
            else if (present > 0 && read.returnNanos() < lease.renewedUntilNanos) violations.examined(RENEWED);
            if (present == 0) {
                violations.examined(TOGETHER, GONE);
                wasGone = true;
                long earlyMs = Duration.ofNanos(lease.renewedUntilNanos - read.returnNanos())
                        .toMillis();
                if (earlyMs > 0 && revocations.stream().allMatch(read::before))
                    violations.add(
                            read.returnNanos() < lease.grantedUntilNanos ? LASTS : RENEWED,
                            symptom("early expiry", lease, read),
                            describe(lease, read) + ", " + earlyMs + " ms before its end");
            } else if (present < lease.keys.size())
                violations.add(TOGETHER, symptom("partial expiry", lease, read), describe(lease, read));
            else if (wasGone)
                violations.add(
                        GONE, symptom("returned keys", lease, read), describe(lease, read) + ", after they were gone");
            else if (revocations.stream().anyMatch(revocation -> revocation.before(read)))
                violations.add(
                        GONE, symptom("surviving keys", lease, read), describe(lease, read) + ", after its revocation");
        }
    }

    private static Symptom symptom(String anomaly, Lease lease, Event<?, ?> read) {
        return Symptom.of(anomaly).atKey(lease.keys.getFirst()).onNode(read.node());
    }

    private static String describe(Lease lease, Event<ReadLeased, Present> read) {
        return "lease " + lease.id + ": node " + read.node() + " has " + lease.keysIn(read.result()) + " of "
                + lease.keys + " at revision " + read.result().revision();
    }
}
