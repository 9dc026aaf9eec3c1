package history.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Many transactions of many clients at once, four accesses each, on ten objects at a time; an object that was written a hundred times gives way to a new one. Each takes effect at one moment. */
final class BusyDatabase {
    private static final int ACCESSES = 4;
    private static final int OBJECTS = 10;
    private static final int WRITES = 100;

    private final Random random;
    private final boolean registers;
    private final Map<Integer, List<Long>> lists = new HashMap<>();
    private int oldest;
    private long values;

    private BusyDatabase(boolean registers, long seed) {
        this.registers = registers;
        random = new Random(seed);
    }

    static List<Transaction> history(int transactions, int clients, boolean registers, long seed) {
        return new BusyDatabase(registers, seed).run(transactions, clients);
    }

    private List<Transaction> run(int transactions, int clients) {
        List<Transaction> done = new ArrayList<>(transactions);
        long[] began = new long[clients];
        List<List<Access>> accesses = new ArrayList<>(java.util.Collections.nCopies(clients, null));
        for (long now = 1; done.size() < transactions; now++) {
            int client = random.nextInt(clients);
            if (began[client] == 0) {
                began[client] = now;
            } else if (accesses.get(client) == null) {
                accesses.set(client, atOnce());
            } else {
                done.add(new Transaction(client, began[client], now, Ending.COMMITTED, accesses.set(client, null)));
                began[client] = 0;
            }
        }
        for (int client = 0; client < clients; client++)
            if (accesses.get(client) != null)
                done.add(new Transaction(client, began[client], Long.MAX_VALUE, Ending.UNKNOWN, accesses.get(client)));
        return done;
    }

    private List<Access> atOnce() {
        while (lists.getOrDefault(oldest, List.of()).size() >= WRITES) oldest++;
        List<Access> done = new ArrayList<>(ACCESSES);
        for (int i = 0; i < ACCESSES; i++) {
            int number = oldest + random.nextInt(OBJECTS);
            List<Long> list = lists.computeIfAbsent(number, n -> new ArrayList<>());
            boolean writes = random.nextBoolean();
            if (writes) list.add(++values);
            String object = "o" + number;
            if (registers)
                done.add(
                        writes
                                ? new Access.Write(object, values)
                                : new Access.Read(object, list.isEmpty() ? null : list.getLast()));
            else done.add(writes ? new Access.Append(object, values) : new Access.ReadList(object, list));
        }
        return done;
    }
}
