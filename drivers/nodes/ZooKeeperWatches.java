import driver.kv.Change;
import driver.kv.Notification;
import driver.kv.Watch;
import driver.kv.WatchSession;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** The watches of one ZooKeeper session. It ends at a disconnection, during which ZooKeeper may drop events. */
final class ZooKeeperWatches implements WatchSession {
    private final ZooKeeper zk;
    private final List<Integer> ids = new ArrayList<>();
    private final BlockingQueue<Notification> received = new LinkedBlockingQueue<>();
    private volatile boolean broken;

    ZooKeeperWatches(String address) throws IOException {
        zk = new ZooKeeper(address, 60_000, event -> {
            if (event.getState() != Watcher.Event.KeeperState.SyncConnected) broken = true;
        });
    }

    @Override
    public Set<Watch.Kind> kinds() {
        return Set.of(Watch.Kind.values());
    }

    @Override
    public boolean isResumable() {
        return false;
    }

    @Override
    public void add(Watch watch) throws KeeperException, InterruptedException {
        String path = ZooKeeperTree.path(watch.key());
        Watcher watcher = event -> receive(watch, event);
        switch (watch.kind()) {
            case KEY -> zk.addWatch(path, watcher, AddWatchMode.PERSISTENT);
            case RECURSIVE -> zk.addWatch(path, watcher, AddWatchMode.PERSISTENT_RECURSIVE);
            case ONE_SHOT -> zk.exists(path, watcher);
        }
        ids.add(watch.id());
    }

    private void receive(Watch watch, WatchedEvent event) {
        List<Change> changes = switch (event.getType()) {
            case NodeCreated, NodeDataChanged ->
                List.of(Change.put(event.getPath().substring(1), ""));
            case NodeDeleted -> List.of(Change.delete(event.getPath().substring(1)));
            default -> List.of();
        };
        if (!changes.isEmpty()) received.add(Notification.ofChanges(watch.id(), changes));
    }

    /** A client sees the event of a change before it can read the change, so a read serves as a notification. */
    @Override
    public void requestProgress() {
        zk.exists(
                ZooKeeperTree.path(ZooKeeperTree.CLOCK),
                false,
                (_, _, _, stat) -> {
                    if (stat != null) ids.forEach(id -> received.add(Notification.ofProgress(id, stat.getMzxid())));
                },
                null);
    }

    @Override
    public List<Notification> poll(int limit, Duration wait) throws IOException, InterruptedException {
        List<Notification> taken = new ArrayList<>();
        Notification first = received.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
        if (first != null) taken.add(first);
        received.drainTo(taken, limit - 1);
        if (broken) throw new IOException("the session was disconnected");
        return taken;
    }

    @Override
    public void close() throws InterruptedException {
        zk.close();
    }
}
