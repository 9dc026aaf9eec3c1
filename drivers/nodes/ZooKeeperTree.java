import static java.nio.charset.StandardCharsets.UTF_8;

import driver.kv.Change;
import driver.kv.Range;
import driver.kv.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.OpResult.GetDataResult;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** Transactions and range reads by {@code multi}. A key is a path, and a revision is a zxid. */
record ZooKeeperTree(ZooKeeper zk) {
    /** Every transaction writes it, since a deletion does not return its zxid. */
    static final String CLOCK = "revision";

    private static final byte[] EMPTY = {};
    private static final int ANY_VERSION = -1;

    /** Some znodes at one moment. */
    private record View(Map<String, GetDataResult> found) {
        boolean has(String key) {
            return found.containsKey(key);
        }

        long revision(String key) {
            return has(key) ? found.get(key).getStat().getMzxid() : 0;
        }

        int version(String key) {
            return found.get(key).getStat().getVersion();
        }

        Change entry(String key) {
            return new Change(key, new String(found.get(key).getData(), UTF_8), revision(key));
        }
    }

    static String path(String key) {
        return "/" + key;
    }

    private static String parent(String key) {
        return key.substring(0, key.lastIndexOf('/'));
    }

    Transaction.Result transact(Transaction transaction) throws KeeperException, InterruptedException {
        Set<String> keys = new TreeSet<>(transaction.expected().keySet());
        transaction.changes().forEach(change -> keys.add(change.key()));
        List<String> parents = keys.stream().map(ZooKeeperTree::parent).toList();
        keys.addAll(parents);
        keys.add(CLOCK);
        while (true) {
            catchUp();
            View view = view(keys, zk.multi(reads(keys)));
            if (!parents.stream().allMatch(view::has)) {
                for (String parent : parents) create(parent);
                continue;
            }
            if (transaction.expected().entrySet().stream().anyMatch(it -> view.revision(it.getKey()) != it.getValue()))
                return new Transaction.Result(false, view.revision(CLOCK));
            try {
                var tick = (OpResult.SetDataResult)
                        zk.multi(writes(transaction, view)).getLast();
                return new Transaction.Result(true, tick.getStat().getMzxid());
            } catch (KeeperException.BadVersionException
                    | KeeperException.NodeExistsException
                    | KeeperException.NoNodeException overtaken) {
                // read them again
            }
        }
    }

    /** A version cannot show that a key is absent or was created again, so its parent's version counts that. */
    private static List<Op> writes(Transaction transaction, View view) {
        List<Op> ops = new ArrayList<>();
        for (String key : transaction.expected().keySet()) {
            ops.add(unchanged(parent(key), view));
            if (view.has(key)) ops.add(unchanged(key, view));
        }
        Set<String> touched = new TreeSet<>();
        for (Change change : transaction.changes()) {
            String key = change.key();
            if (change.deletes() || !view.has(key)) touched.add(parent(key));
            if (change.deletes())
                ops.add(view.has(key) ? Op.delete(path(key), ANY_VERSION) : unchanged(parent(key), view));
            else if (view.has(key)) ops.add(Op.setData(path(key), change.value().getBytes(UTF_8), ANY_VERSION));
            else
                ops.add(Op.create(
                        path(key), change.value().getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
        touched.forEach(parent -> ops.add(Op.setData(path(parent), EMPTY, ANY_VERSION)));
        ops.add(Op.setData(path(CLOCK), EMPTY, ANY_VERSION));
        return ops;
    }

    private static Op unchanged(String key, View view) {
        return Op.check(path(key), view.version(key));
    }

    /** Repeats one read of the children and their data, until it has asked for all of them. */
    Range.Result read(Range range) throws KeeperException, InterruptedException {
        if (range.revision() > 0) throw new UnsupportedOperationException("ZooKeeper keeps no history");
        catchUp();
        String parent = parent(range.from());
        Set<String> keys = new TreeSet<>(Set.of(CLOCK));
        while (true) {
            List<Op> ops = new ArrayList<>(reads(keys));
            ops.add(Op.getChildren(path(parent)));
            List<OpResult> results = zk.multi(ops);
            List<String> names =
                    results.getLast() instanceof OpResult.GetChildrenResult listed ? listed.getChildren() : List.of();
            List<String> wanted = names.stream()
                    .map(name -> parent + "/" + name)
                    .filter(range::contains)
                    .sorted()
                    .limit(range.limit() == 0 ? names.size() : range.limit())
                    .toList();
            if (keys.addAll(wanted)) continue;
            View view = view(keys, results);
            return new Range.Result(
                    wanted.stream().filter(view::has).map(view::entry).toList(), view.revision(CLOCK));
        }
    }

    private static List<Op> reads(Set<String> keys) {
        return keys.stream().map(key -> Op.getData(path(key))).toList();
    }

    private static View view(Set<String> keys, List<OpResult> results) {
        Map<String, GetDataResult> found = new HashMap<>();
        var next = results.iterator();
        for (String key : keys) if (next.next() instanceof GetDataResult data) found.put(key, data);
        return new View(found);
    }

    /** A read is current only if it follows a write of the same session. */
    private void catchUp() throws KeeperException, InterruptedException {
        try {
            zk.setData(path(CLOCK), EMPTY, ANY_VERSION);
        } catch (KeeperException.NoNodeException absent) {
            create(CLOCK);
        }
    }

    private void create(String key) throws KeeperException, InterruptedException {
        if (key.contains("/")) create(parent(key));
        try {
            zk.create(path(key), EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        } catch (KeeperException.NodeExistsException there) {
            // another client was first
        }
    }
}
