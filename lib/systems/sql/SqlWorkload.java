package systems.sql;

import static history.transactions.Isolated.isolated;
import static hunt.Counterexamples.noneAgainst;
import static kit.FailureKind.liveness;

import cluster.Wait.Seen;
import driver.SqlServer.Guarantee;
import history.transactions.Ending;
import history.transactions.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kit.Case;
import search.Choices;
import systems.database.ListTransactions;
import systems.database.Session;
import systems.database.StoredLists;

/** Transactions on all nodes of a {@link SqlCluster}, and the checks of docs/contracts/replicated-sql.md on them. */
public final class SqlWorkload implements AutoCloseable {
    /** More than can have been in flight when a wait began. */
    private static final int COMMITS = 60;

    private final Case c;
    private final SqlCluster cluster;
    private final ListTransactions lists;
    private final SqlClients clients;

    SqlWorkload(SqlCluster cluster, ListTransactions lists, SplittableRandom random, BooleanSupplier idle) {
        this.cluster = cluster;
        this.lists = lists;
        c = cluster.c;
        clients = new SqlClients(cluster, lists, random, idle);
    }

    /** Waits until further writes are acknowledged. */
    public void awaitCommits() {
        awaitCommitsAt(cluster.ids());
    }

    /** Waits until another node acknowledges writes. The driver's operator promotes one, if it has one. */
    public void awaitFailoverFrom(int old) {
        cluster.replace(old);
        awaitCommitsAt(cluster.ids().stream().filter(id -> id != old).toList());
    }

    private void awaitCommitsAt(List<Integer> nodes) {
        int before = clients.commitsAt(nodes);
        cluster.within("commits-in-time", () -> {
            int since = clients.commitsAt(nodes) - before;
            return Seen.when(
                    since >= COMMITS || clients.isBroken(),
                    "the nodes " + nodes + " acknowledged " + since + " of " + COMMITS + " writes"
                            + c.trail().failedRequests().mostFrequentError());
        });
        if (clients.isBroken()) clients.stop();
    }

    /** Stops the clients, and checks all. Commits must have survived if the server claims these guarantees. */
    public void check(Guarantee... needed) {
        check(StoredLists.NONE, Set.of(), needed);
    }

    /** Returns the table of the primary. */
    StoredLists check(StoredLists earlier, Set<Integer> damaged, Guarantee... needed) {
        awaitCommits();
        clients.stop();
        var log = new CommitLog(lists.history());
        Replicas replicas = Replicas.await(cluster, log.lastWriter(), damaged);
        c.trail().forget();
        cluster.checkForCrashes();
        replicas.ofPrimary().ifPresent(stored -> {
            boolean durable = cluster.claims.has(needed);
            boolean kept = checkCommits(log, stored, earlier, durable);
            // lost commits show as anomalies, too
            if (kept) checkReads(log, replicas.primary(), stored, durable);
        });
        c.check(
                "replicas.have-no-diverged-rows",
                replicas.diverged(),
                noneAgainst("only the primary's rows on each node"));
        c.check(
                "replicas.converge",
                replicas.behind(),
                liveness(noneAgainst(
                        "all rows on each node within " + cluster.bound().toSeconds() + " s")));
        return replicas.ofPrimary().orElse(earlier);
    }

    private boolean checkCommits(CommitLog log, StoredLists stored, StoredLists earlier, boolean durable) {
        Predicate<Transaction> isLost = commit ->
                commit.ending() == Ending.COMMITTED && stored.present(commit).isEmpty();
        if (!Choices.isHunt(c))
            c.announce(String.format(
                    Locale.ROOT,
                    "%d acknowledged writes; the longest time without a surviving one was %.1f s",
                    log.size(),
                    log.longestGap(isLost.negate()).toMillis() / 1e3));
        List<String> lost = Stream.concat(log.loss(isLost).stream(), stored.lostSince(earlier).stream())
                .toList();
        cluster.claims.check(durable, "commits.survive", lost, noneAgainst("each acknowledged commit"));
        if (cluster.server.hasSinglePrimary())
            cluster.claims.check(
                    durable,
                    "primaries.never-both-commit",
                    log.splitBrain(isLost).stream().toList(),
                    noneAgainst("no commit of a deposed primary"));
        List<String> wrong = new ArrayList<>(stored.duplicates());
        lists.history().stream()
                .filter(isLost.negate())
                .forEach(it -> stored.wrongOutcome(it).ifPresent(wrong::add));
        c.check(
                "transactions.are-atomic",
                wrong,
                noneAgainst("each transaction in full or not at all, and nothing of a rollback"));
        return lost.isEmpty() && wrong.isEmpty();
    }

    private void checkReads(CommitLog log, int primary, StoredLists stored, boolean durable) {
        cluster.within("commits-in-time", () -> {
            try (Session session = cluster.session(primary)) {
                var outcome = lists.read(session);
                return Seen.when(outcome.isCommitted(), outcome.said());
            }
        });
        checkIsolation(stored, durable);
        // a node that has lost its peers serves reads until it notices
        if (c.faults().isEmpty() && !Choices.isHunt(c))
            cluster.claims.check(
                    cluster.claims.has(Guarantee.FRESH_READS),
                    "reads.are-fresh",
                    log.staleReads(),
                    noneAgainst("reads that see all earlier commits"));
    }

    private void checkIsolation(StoredLists stored, boolean durable) {
        List<Transaction> history = lists.history();
        var dropped = new DroppedWrites(history, stored);
        List<String> reads = dropped.reads();
        if (!reads.isEmpty() && !(durable && cluster.claims.readsAreDurable())) {
            if (!c.recommend("unclaimed.reads.are-durable", reads, noneAgainst("no read of a lost commit")))
                c.announce("not claimed with these settings: " + reads.getFirst());
            history = dropped.historyWithoutTheirReads();
        }
        cluster.claims.check(cluster.claims.has(lists.level()), lists.check(), lists.judge(c, history), isolated());
    }

    @Override
    public void close() {
        clients.close();
    }
}
