package systems.database;

import history.files.SavedTransactions;
import history.transactions.Judgement;
import history.transactions.Level;
import history.transactions.Order;
import history.transactions.Transaction;
import history.transactions.TransactionRecorder;
import hunt.Requests;
import hunt.Round;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import search.Choices;
import search.Dice;

/** Random transactions on a few lists at a time, which make way for new ones so that none grows long. */
public final class ListTransactions {
    private static final int MAX_STATEMENTS = 4;
    private static final int ACTIVE_LISTS = 4;

    private final String name;
    private final Level level;
    private final List<AppendForm> appends;
    private final List<ReadForm> reads;
    private final int turnsPerList;
    private final TransactionRecorder recorder = new TransactionRecorder();
    private final AtomicInteger turns = new AtomicInteger();

    /** The lists begin with the name, and the forms of SQL are drawn from the choices. */
    public ListTransactions(String name, Level level, Choices choices) {
        this.name = name;
        this.level = level;
        appends = choices.subset("appends", List.of(AppendForm.values()));
        reads = choices.subset("reads", List.of(ReadForm.values()));
        turnsPerList = choices.choose("turns-per-list", 2, 10);
    }

    /** For a round of a hunt, which saves them if it fails. */
    public static ListTransactions of(Round round, Level level) {
        var lists = new ListTransactions(round.name(), level, round.choices());
        round.savesHistory("list-append.edn", file -> SavedTransactions.writeLists(lists.history(), file));
        return lists;
    }

    /** Upserts, and reads by key. */
    public static ListTransactions plain(String name, Level level) {
        return new ListTransactions(
                name, level, Choices.fixed(Map.of("appends", "upsert", "reads", "by-key", "turns-per-list", "10")));
    }

    /** How a transaction ended, and whether it had tried to write. */
    public record Turn(Outcome outcome, boolean writes) {
        public void recordIn(Requests requests, long callNanos) {
            requests.record(writes ? "write" : "read", writes, callNanos, outcome.isCommitted());
        }
    }

    public Turn transact(Session session, SplittableRandom random) {
        int oldest = turns.incrementAndGet() / turnsPerList;
        var dice = new Dice(random);
        var writes = new AtomicBoolean();
        Outcome outcome = session.transact(level, recorder, t -> {
            for (int i = dice.between(1, MAX_STATEMENTS); i > 0; i--) {
                String list = name + "-" + (oldest + random.nextInt(ACTIVE_LISTS));
                if (random.nextBoolean()) t.list(list, dice.oneOf(reads));
                else {
                    writes.set(true);
                    t.append(list, dice.oneOf(appends));
                }
            }
        });
        return new Turn(outcome, writes.get());
    }

    /** Reads a list, so that the history ends with an observation. */
    public Outcome read(Session session) {
        return session.transact(level, recorder, t -> t.list(name + "-" + turns.get() / turnsPerList));
    }

    public Level level() {
        return level;
    }

    public List<Transaction> history() {
        return recorder.transactions();
    }

    public Judgement judge(Case c) {
        return judge(c, history());
    }

    /** Judges a part of its history. */
    public Judgement judge(Case c, List<Transaction> transactions) {
        return SavedTransactions.judge(c, transactions, level, Order.FREE);
    }

    /** The id of the check of its level. */
    public String check() {
        return switch (level) {
            case READ_COMMITTED -> "read-committed.is-kept";
            case REPEATABLE_READ -> "repeatable-read.is-kept";
            default -> "serializable.is-kept";
        };
    }
}
