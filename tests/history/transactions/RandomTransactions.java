package history.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Transactions of a few clients on a small database with many versions, whose reads are by turns of one moment, of the latest commit or of
 * what is not committed; it looks for conflicts at some times only, and some answers are spoiled. So there is something for each level to refute.
 */
final class RandomTransactions {
    private final Random random;
    private final boolean registers;
    private final int objects;
    private final int clients;
    private final int transactions;
    private final int longest;
    private final double unknown;
    private final double rolledBack;
    private final boolean spoiled;
    private final int reads;
    private final boolean checked;

    private final List<Transaction> done = new ArrayList<>();
    private final Map<Integer, Running> running = new TreeMap<>();
    private final Map<String, List<Long>> committed = new HashMap<>();
    private final Map<String, Integer> changed = new HashMap<>();
    private int commits;
    private long now;
    private long values;

    private static final class Running {
        private final long began;
        private final int commitsBefore;
        private final Map<String, List<Long>> snapshot;
        private final Map<String, List<Long>> own = new TreeMap<>();
        private final List<Access> accesses = new ArrayList<>();

        Running(long began, int commitsBefore, Map<String, List<Long>> snapshot) {
            this.began = began;
            this.commitsBefore = commitsBefore;
            this.snapshot = snapshot;
        }
    }

    RandomTransactions(long seed, int most) {
        random = new Random(seed);
        registers = random.nextInt(3) == 0;
        objects = 1 + random.nextInt(3);
        clients = 2 + random.nextInt(3);
        transactions = 2 + random.nextInt(most - 1);
        longest = 1 + random.nextInt(4);
        unknown = random.nextInt(3) * 0.2;
        rolledBack = random.nextInt(3) * 0.15;
        spoiled = random.nextInt(3) == 0;
        reads = random.nextInt(4);
        checked = random.nextBoolean();
    }

    List<Transaction> history() {
        while (done.size() < transactions) {
            now += 1 + random.nextInt(3);
            int client = random.nextInt(clients);
            Running t = running.get(client);
            if (t == null) {
                if (done.size() + running.size() < transactions)
                    running.put(client, new Running(now, commits, new HashMap<>(committed)));
            } else if (t.accesses.size() < longest && random.nextInt(6) > 0) {
                t.accesses.add(
                        access(t, "xyz".substring(random.nextInt(objects)).substring(0, 1)));
            } else {
                end(client, running.remove(client));
            }
        }
        return done;
    }

    private Access access(Running t, String object) {
        if (random.nextBoolean()) {
            t.own.computeIfAbsent(object, o -> new ArrayList<>()).add(++values);
            return registers ? new Access.Write(object, values) : new Access.Append(object, values);
        }
        List<Long> seen = new ArrayList<>(state(t, object));
        seen.addAll(t.own.getOrDefault(object, List.of()));
        if (spoiled && random.nextInt(5) == 0) spoil(seen);
        return registers
                ? new Access.Read(object, seen.isEmpty() ? null : seen.getLast())
                : new Access.ReadList(object, seen);
    }

    private List<Long> state(Running t, String object) {
        int how = reads == 3 ? random.nextInt(3) : reads;
        if (how == 0) return t.snapshot.getOrDefault(object, List.of());
        List<Long> latest = new ArrayList<>(committed.getOrDefault(object, List.of()));
        if (how == 2)
            running.values().stream()
                    .filter(other -> other != t)
                    .forEach(other -> latest.addAll(other.own.getOrDefault(object, List.of())));
        return latest;
    }

    private void spoil(List<Long> seen) {
        if (random.nextBoolean() && !seen.isEmpty()) seen.remove(random.nextInt(seen.size()));
        else if (values > 0) seen.add(random.nextInt(seen.size() + 1), 1 + (long) random.nextInt((int) values));
    }

    private void end(int client, Running t) {
        boolean conflict = checked
                && t.own.keySet().stream().anyMatch(object -> changed.getOrDefault(object, 0) > t.commitsBefore);
        boolean commit = !conflict && random.nextDouble() >= rolledBack;
        if (commit) {
            commits++;
            t.own.forEach((object, added) -> {
                List<Long> list = new ArrayList<>(committed.getOrDefault(object, List.of()));
                list.addAll(added);
                committed.put(object, list);
                changed.put(object, commits);
            });
        }
        Ending ending = random.nextDouble() < unknown ? Ending.UNKNOWN : commit ? Ending.COMMITTED : Ending.ROLLED_BACK;
        done.add(new Transaction(
                client,
                t.began,
                ending == Ending.UNKNOWN && random.nextBoolean() ? Long.MAX_VALUE : now,
                ending,
                t.accesses));
    }
}
