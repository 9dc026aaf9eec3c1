package systems.database;

import cluster.Wait;
import cluster.Wait.Seen;
import history.files.SavedTransactions;
import history.transactions.Ending;
import history.transactions.Judgement;
import history.transactions.Level;
import history.transactions.Order;
import history.transactions.Transaction;
import history.transactions.TransactionRecorder;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.Evidence;
import kit.Unchecked;

/** A few transactions whose steps come in a fixed order, on lists and registers that no other story has. */
public final class Story implements AutoCloseable {
    private final Case c;
    private final DatabaseCluster database;
    private final Level level;
    private final String prefix;
    private final TransactionRecorder recorder = new TransactionRecorder();
    private final List<Actor> actors = new ArrayList<>();
    private final LockWatch locks;

    Story(Case c, DatabaseCluster database, Level level, int number) {
        this.c = c;
        this.database = database;
        this.level = level;
        prefix = "story" + number + ".";
        locks = new LockWatch(database.address(), c::note);
    }

    /** One more transaction, on a connection of its own. */
    public Actor begin() {
        Session session = database.session();
        var begun = Unchecked.get("no transaction can begin", () -> session.begin(level, recorder, prefix));
        String name = prefix + "session" + (actors.size() + 1) + " (" + level + "): ";
        begun.log = sql -> c.trail().note(name + sql);
        actors.add(new Actor(database, locks, session, begun));
        return actors.getLast();
    }

    /** Returns when nobody waits for another one any more. */
    private void settle() {
        Wait.until(
                "no transaction of the story waits",
                database.bounds().answer(),
                database.processes(),
                () -> Seen.when(actors.stream().allMatch(Actor::isAnswered), "one waits for another one's lock"));
    }

    /** Whether everything that was read can be explained, as a level has it. */
    public Judgement judge(Level promised, Order order) {
        settle();
        List<Transaction> all = recorder.transactions();
        // A story may roll back its only writer, or read nothing, on purpose: any commit shows that the server took
        // part.
        long commits = all.stream()
                .filter(transaction -> transaction.ending() == Ending.COMMITTED)
                .count();
        Judgement judgement = SavedTransactions.judge(c, all, promised, order);
        if (!(judgement instanceof Judgement.Kept kept)) return judgement;
        Evidence evidence = Evidence.ofFinalRead(all.size(), commits, true);
        return new Judgement.Kept(kept.level(), kept.order(), kept.transactions(), kept.anomalies(), evidence);
    }

    /** The same, as the level of the story has it. */
    public Judgement judge() {
        return judge(level, Order.FREE);
    }

    /** How each ended, in the order in which they began. */
    public List<String> said() {
        settle();
        return actors.stream().map(Actor::said).toList();
    }

    /** How they have ended so far, by the alphabet; "goes on" for one that still waits. */
    public List<String> ends() {
        return actors.stream().map(Actor::said).sorted().toList();
    }

    @Override
    public void close() {
        actors.forEach(Actor::close);
        locks.close();
    }
}
