package systems.database;

import fault.BreakableNode;
import fault.Fault;
import java.time.Duration;
import kit.Case;

/** A database server that a case breaks. A crash that came before a fault must not hide behind it. */
final class DatabaseNode extends BreakableNode {
    private final Server server;
    private final DamageWatch damage;
    private final Duration startLimit;
    private volatile boolean isWatched = true;

    DatabaseNode(Case c, Server server, DamageWatch damage, Duration startLimit) {
        super(c, server.process().orElseThrow(), server::answers);
        this.server = server;
        this.damage = damage;
        this.startLimit = startLimit;
    }

    @Override
    protected void endBy(Fault fault) {
        stopWatching();
        super.endBy(fault);
    }

    @Override
    public void mayCrash() {
        stopWatching();
        super.mayCrash();
    }

    private void stopWatching() {
        damage.checkForCrashes();
        damage.forget(process);
        isWatched = false;
    }

    @Override
    public boolean returns() {
        return !isWatched && runs();
    }

    /** After SIGTERM, PostgreSQL waits until all clients have left. SIGINT is its fast shutdown. */
    @Override
    public void shutDown() {
        if (server.address().dialect() == Dialect.POSTGRESQL) interruptWithin(stopLimit());
        else super.shutDown();
    }

    @Override
    public void awaitReady() {
        awaitAnswer(startLimit);
    }

    @Override
    public void isBack() {
        boolean restarted = returns();
        super.isBack();
        if (!restarted) return;
        damage.started(server);
        isWatched = true;
    }
}
