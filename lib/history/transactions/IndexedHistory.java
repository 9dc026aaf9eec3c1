package history.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.ArrayFill;

/** A history by numbers: those of transactions, objects and accesses, which count through all transactions. */
final class IndexedHistory {
    static final int NONE = -1;

    final List<Transaction> transactions;
    /** By transaction, and one more: its first access. */
    final int[] first;

    final Access[] accesses;
    /** By access: its transaction and its object. */
    final int[] owners;

    final int[] objects;
    /** By access: the write of the same transaction to the same object that came last before it. */
    final int[] ownBefore;
    /** By access: whether it is a write after which its transaction writes the object again. */
    final boolean[] replaced;
    /** By object. */
    final List<String> names = new ArrayList<>();

    private final List<Map<Long, Integer>> writes = new ArrayList<>();
    private final List<Boolean> lists = new ArrayList<>();

    /** @throws IllegalArgumentException if a value was written twice, or an object is a list here and a register there */
    IndexedHistory(List<Transaction> history) {
        transactions = List.copyOf(history);
        first = new int[history.size() + 1];
        for (int t = 0; t < history.size(); t++)
            first[t + 1] = first[t] + history.get(t).accesses().size();
        accesses = new Access[first[history.size()]];
        owners = new int[accesses.length];
        objects = new int[accesses.length];
        ownBefore = new int[accesses.length];
        replaced = new boolean[accesses.length];
        Map<String, Integer> numbers = new HashMap<>();
        for (int t = 0, i = 0; t < history.size(); t++) {
            for (Access a : history.get(t).accesses()) {
                accesses[i] = a;
                owners[i] = t;
                objects[i++] = number(a, numbers);
            }
        }
        findOwn();
    }

    private int number(Access a, Map<String, Integer> numbers) {
        boolean list = a instanceof Access.Append || a instanceof Access.ReadList;
        int object = numbers.computeIfAbsent(a.object(), name -> {
            names.add(name);
            lists.add(list);
            writes.add(new HashMap<>());
            return names.size() - 1;
        });
        if (lists.get(object) != list) throw new IllegalArgumentException(a.object() + " is a list and a register");
        return object;
    }

    private void findOwn() {
        int[] lastWrite = ArrayFill.fill(new int[names.size()], NONE);
        for (int i = 0; i < accesses.length; i++) {
            int before = lastWrite[objects[i]];
            ownBefore[i] = before != NONE && owners[before] == owners[i] ? before : NONE;
            if (!accesses[i].writes()) continue;
            if (ownBefore[i] != NONE) replaced[before] = true;
            lastWrite[objects[i]] = i;
            if (writes.get(objects[i]).put(value(i), i) != null)
                throw new IllegalArgumentException(
                        "written twice, so that a read cannot name its write: " + accesses[i]);
        }
    }

    /** Of a write. */
    long value(int access) {
        return switch (accesses[access]) {
            case Access.Append a -> a.value();
            case Access.Write w -> w.value();
            case Access.ReadList _, Access.Read _ ->
                throw new IllegalArgumentException("no write: " + accesses[access]);
        };
    }

    /** Who wrote the value, or {@link #NONE}. */
    int write(int object, Long value) {
        return writes.get(object).getOrDefault(value, NONE);
    }

    int size() {
        return transactions.size();
    }

    boolean isList(int object) {
        return lists.get(object);
    }

    /** The list that this access was told. */
    List<Long> told(int access) {
        return ((Access.ReadList) accesses[access]).values();
    }

    Ending ending(int transaction) {
        return transactions.get(transaction).ending();
    }
}
