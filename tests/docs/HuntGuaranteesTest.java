package docs;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Repository;
import kit.TextFile;
import org.junit.jupiter.api.Test;
import runner.CaseFile;
import runner.Contract;

/** Lists the checks that hunts can report, each with the clauses that its finding quotes. */
class HuntGuaranteesTest {
    private static final String EACH_HUNT = "*";
    /** A line has a hunt, the clauses, and the checks. The line of a single hunt overrides that of each hunt. */
    private static final String TABLE = """
        * G1 cluster.no-node-ends-by-itself
        * G2 server.reports-no-bug
        * G3 server.assertions-hold
        * G4 cluster.answers-in-time
        * G5 request.gets-an-answer case.can-go-on case.ends-in-time
        * G6 cluster.majority-serves-in-time
        * G7 cluster.catches-up-in-time
        * G8 cluster.action-works-in-time
        * G10 faults.leave-no-leak
        077 1,3 history.is-linearizable
        077 11 cluster.answers-in-time
        144 R1 r1.one-leader-per-term cluster.one-claimant-per-term
        144 R2 r2.terms-never-fall
        144 R9 r9.acked-is-readable
        144 R10 r10.once-and-in-order
        144 R11 r11.only-what-was-sent
        144 R12 r12.replicas-agree
        144 R13 r13.reads-stay
        144 R24 r24.nodes-list-alike
        144 R25 group.catches-up group.skips-nothing
        144 R26 r26.end-offsets-cover-acked
        144 R27 cluster.acks-in-time
        144 R34 committed.are-read rolled-back.are-not
        144 R35 seen.whole-and-once
        144 R36 settled.none-is-open settled.copying-resumes settled.offsets-are-stable
        144 R37 workers.copied-once workers.offset-is-kept
        144 R38 zombie.is-refused
        144 R43 offsets.are-resumed offsets.are-kept
        248 K4 history.is-linearizable history.appends-apply-once history.versions-match-writes history.loses-no-update
        248 K7 cluster.answers-in-time
        248 K9 replicas.agree
        248 K23 k23.one-leader-per-term
        248 K42 lease.lasts-its-time lease.renewal-extends-it
        248 K43 restored.has-the-data
        248 K46 revision.never-decreases
        248 K47 range.is-a-snapshot
        248 K48 transaction.obeys-conditions
        248 K49 watch.is-ordered watch.is-unique
        248 K50 watch.is-complete watch.matches-writes
        248 K51 watch.is-atomic
        248 K52 watch.is-resumable
        248 K53 watch.progress-is-true
        248 K54 lease.keys-go-together lease.keys-stay-gone
        248 G9 cluster.voters-agree-in-time
        332 P11 ledger.tells-what-happened
        332 P20 tasks.one-for-each-resource
        332 P21 jobs.each-has-an-id-of-its-own
        332 P34 end.each-job-has-ended
        332 P36 resources.are-stored-whole-or-dead-letters
        438 A41,A136 history.is-linearizable
        535 D1 read-committed.is-kept
        535 D7 repeatable-read.is-kept
        535 D10 serializable.is-kept
        535 D12,D13,D17 commits.are-whole-and-durable
        535 D18 feed.misses-no-row feed.has-nothing-else feed.has-whole-transactions
        535 D19 feed.is-in-commit-order
        535 D21 rows.are-as-committed columns.are-the-new-ones
        535 D22 index.finds-every-row index.finds-nothing-else
        535 D23 restored.has-what-was-committed-before restored.has-one-moment
        535 D24 restored.takes-writes
        535 D28 prepared.end-as-decided
        535 D29 feed.repeats-nothing
        535 G2 server.reports-no-corruption
        558 F1,F3 commits.survive
        558 F4 primaries.never-both-commit
        558 F5 replicas.have-no-diverged-rows
        558 F6 replicas.converge
        558 F7 transactions.are-atomic
        558 F8 read-committed.is-kept repeatable-read.is-kept serializable.is-kept
        558 F9 reads.are-fresh
        558 G4 cluster.serves-in-time
        717 Q1,Q11 history.none-lost
        717 Q2 history.none-invented
        717 Q3 history.none-repeated
        717 Q4 history.in-order
        717 Q9 cluster.serves-in-time
        767 L1 history.one-holder
        767 L3 history.tokens-grow
        767 L11 cluster.serves-in-time
        767 L18 history.permits-suffice
        767 L20 history.ids-differ
        802 E1 recovery.keeps-synced-writes
        802 E2 recovery.loses-only-a-suffix
        802 E3 batches.are-atomic
        802 E4 deletes.stay-deleted
        802 E5 scans.are-consistent
        802 E6 snapshots.are-consistent
        802 E7 recovery.opens
        802 E8 integrity.check-passes
        802 E9 reads.are-current values.were-written
        802 E10 reopen.keeps-writes
        802 E11 requests.succeed requests.end-in-time
        802 E12 backups.are-consistent
        851 G18 model.linearizable
        851 G19 invariant.holds
        881 G11 values.are-kept
        881 G12 values.are-readable values.appear-in-time
        881 G13 values.are-intact values.were-sent
        881 G14 replicas.agree
        881 G15 values.come-once
        881 G16 deletes.stay-deleted
        881 G17 checks.succeed commands.succeed
        """;
    /** The sources whose checks are all made by hunts. */
    private static final Pattern OF_HUNTS = Pattern.compile("hunt/(execution|keys|signals)/.*|.*Workload\\.java"
            + "|systems/(declared/.*Checks|engine/model/Clause|sql/ReplicatedStore)\\.java|history/LogRule\\.java");

    private static final Pattern CHECK_ID = Pattern.compile("\"([a-z][a-z0-9-]*\\.[a-z]+(?:-[a-z]+)+)\"");

    private final Repository repository = Repository.find();
    private final List<List<String>> lines =
            TABLE.lines().map(line -> List.of(line.split(" "))).toList();

    @Test
    void eachCheckOfEachHuntQuotesItsClauses() {
        List<Contract> contracts = Contract.all(repository);
        Set<String> wrong = new TreeSet<>();
        for (CaseFile hunt : CaseFile.all(repository))
            if (hunt.header().orElseThrow().name().endsWith("_hunt"))
                for (List<String> line : linesOf(hunt.id()))
                    for (String check : checksOf(line)) {
                        String quoted = Contract.clausesOf(contracts, hunt, hunt.id() + "/" + check).stream()
                                .map(Contract.Clause::name)
                                .collect(Collectors.joining(","));
                        if (!quoted.equals(expected(hunt.id(), check)))
                            wrong.add(hunt.id() + "/" + check + ": " + quoted);
                    }
        assertThat(wrong, is(empty()));
    }

    @Test
    void theTableHasEachCheckOfTheWorkloads() throws IOException {
        Path lib = repository.root().resolve("lib");
        Set<String> missing = new TreeSet<>();
        try (Stream<Path> files = Files.walk(lib)) {
            files.filter(file ->
                            OF_HUNTS.matcher(lib.relativize(file).toString()).matches())
                    .flatMap(file -> CHECK_ID.matcher(TextFile.orEmpty(file)).results())
                    .forEach(found -> missing.add(found.group(1)));
        }
        lines.forEach(line -> checksOf(line).forEach(missing::remove));
        assertThat(missing, is(empty()));
    }

    /** Its own lines come first. */
    private List<List<String>> linesOf(String hunt) {
        return Stream.of(hunt, EACH_HUNT)
                .flatMap(id -> lines.stream().filter(line -> line.getFirst().equals(id)))
                .toList();
    }

    private String expected(String hunt, String check) {
        return linesOf(hunt).stream()
                .filter(line -> checksOf(line).contains(check))
                .findFirst()
                .orElseThrow()
                .get(1);
    }

    private static List<String> checksOf(List<String> line) {
        return line.subList(2, line.size());
    }
}
