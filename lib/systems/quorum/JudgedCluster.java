package systems.quorum;

import static kit.FailureKind.safety;
import static org.hamcrest.Matchers.empty;

import cluster.Cluster;
import cluster.Leaks;
import deploy.Deployed;
import deploy.Deployment;
import java.time.Duration;
import java.util.List;
import kit.Case;
import kit.Running;

/** The processes of a server under test. Closing judges them once, and ends them unless the case keeps them. */
public abstract class JudgedCluster implements Deployed, AutoCloseable, Running {
    public final Case c;
    protected final Deployment deployment;
    protected Cluster processes;
    protected Waiting waiting;
    protected boolean judged;
    protected boolean closed;

    protected JudgedCluster(Case c) {
        this(c, Deployment.local(c));
    }

    protected JudgedCluster(Case c, Deployment deployment) {
        this.c = c;
        this.deployment = deployment;
    }

    @Override
    public Deployment deployment() {
        return deployment;
    }

    /** Called by the constructor, once it has prepared the nodes. */
    protected final void consistsOf(Cluster nodes) {
        processes = nodes;
        waiting = new Waiting(c, this::state, nodes);
    }

    /** For the message of a missed bound. */
    protected String state() {
        return String.join("\n", lastWords(true));
    }

    protected void judgeAtEnd() {
        c.check("cluster.no-node-ends-by-itself", processes.endedByThemselves(), safety(empty()));
        Leaks.atEnd(c, processes.nodes());
    }

    /** Repeats the turn, and checks that no node keeps files, threads or memory for it. */
    public void judgeLeaks(Case.Work turn) throws Exception {
        Leaks.afterEqualWork(c, processes.nodes(), turn);
    }

    /** A cluster that nobody can reach is skipped, and has nothing to be judged by. */
    protected final void requireReachable(Processes driver) {
        judged = true;
        driver.requireReachable();
        judged = false;
    }

    /** Stops the clients that work in the background. It follows the last checks, also if those throw. */
    protected void closeClients() {}

    protected abstract void end();

    /** Lets time pass, for as long as no node ends by itself. */
    public void pass(Duration time) {
        waiting.pass(time);
    }

    @Override
    public List<String> lastWords(boolean all) {
        return processes.lastWords(all);
    }

    @Override
    public List<String> whereabouts() {
        return processes.nodes().stream().flatMap(n -> n.whereabouts().stream()).toList();
    }

    @Override
    public boolean hasEnded() {
        return closed;
    }

    @Override
    public void close() {
        boolean first = !judged && !deployment.isJudged();
        judged = true;
        try {
            if (first) judgeAtEnd();
        } finally {
            release();
        }
    }

    private void release() {
        try {
            closeClients();
        } finally {
            if (!closed && !c.keepsServers()) {
                closed = true;
                end();
            }
        }
    }
}
