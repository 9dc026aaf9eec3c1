package systems.own;

import cluster.Wait.Seen;
import java.util.function.Predicate;
import kit.ClientThreads;
import kit.SetupError;
import workload.Caller;
import workload.Op;

/** The turn of a case, as one operation. An exception of its own reaches the verdict, and ends its turns. */
final class CaseTurn<S> implements Op.Write<S, Boolean>, Progress.Turn<S> {
    private final Predicate<S> turn;
    private volatile boolean broken;

    CaseTurn(Predicate<S> turn) {
        this.turn = turn;
    }

    @Override
    public Seen<Boolean> take(Caller<S> caller) {
        if (broken) return Seen.done(true); // the server is not to blame for the lack of progress
        var taken = caller.send(this);
        return Seen.when(taken.ok() && taken.result(), taken.error());
    }

    @Override
    public Boolean send(S client) {
        try {
            return turn.test(client);
        } catch (RuntimeException | Error e) {
            if (e instanceof SetupError || !ClientThreads.report(e)) throw e;
            broken = true;
            return false;
        }
    }
}
