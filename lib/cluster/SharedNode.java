package cluster;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import kit.Case;
import kit.Leftovers;
import kit.SetupError;
import kit.cleanup.Lifeline;
import kit.cleanup.SharedProcesses;

/**
 * A server beside those that are judged, which the cases of this JVM use one after the other. Whoever breaks it keeps it: it ends with that case, and the next
 * one starts another.
 */
public final class SharedNode {
    private final Node node;
    private final ProcessHandle process;
    private long logged;
    private boolean kept;

    private SharedNode(Node node, ProcessHandle process) {
        this.node = node;
        this.process = process;
    }

    /**
     * Starts it; it ends with this JVM at the latest.
     *
     * @param folder of its own, as {@link Lifeline#newFolder} makes it; it goes with the server
     * @param close  ends the process, and gives back its ports
     * @param serves returns when it does; where it throws, the next case starts another one
     */
    public static SharedNode start(Node node, Path folder, Runnable close, Runnable serves) {
        node.start();
        var started = new SharedNode(
                node,
                ProcessHandle.of(node.pid())
                        .orElseThrow(() -> new SetupError(node.id() + " ended at once: " + node.logTail())));
        SharedProcesses.add(started.process, folder, () -> {
            close.run();
            if (Leftovers.deleteTree(folder)) Lifeline.get().deleted(folder);
        });
        try {
            serves.run();
            return started;
        } catch (RuntimeException e) {
            started.end();
            throw e;
        }
    }

    public Node node() {
        return node;
    }

    /** Whether another case can have it. */
    public boolean isFree() {
        return !kept && node.isAlive();
    }

    /** From now on this case hears what becomes of it. */
    public void lentTo(Case c) {
        node.isUsedBy(c.trail());
        logged = node.log().toFile().length();
    }

    /** The case is about to break it. */
    public Node keep() {
        kept = true;
        return node;
    }

    /** What it said meanwhile stays with the results of the case. Returns whether the next one can have it. */
    public boolean giveBack(Case c) {
        Path shown = c.workspace().file("nodes").resolve(node.id() + ".log");
        try (var all = FileChannel.open(node.log());
                var own = FileChannel.open(shown, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            all.transferTo(logged, all.size() - logged, own);
        } catch (IOException e) {
            c.trail().note("the log of " + node + " cannot be kept: " + e);
        }
        if (!isFree()) end();
        return isFree();
    }

    public void end() {
        kept = true;
        SharedProcesses.end(process);
    }
}
