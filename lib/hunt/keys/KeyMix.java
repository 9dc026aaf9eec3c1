package hunt.keys;

import driver.KeyValueServer.Client;
import history.linear.Answer;
import history.linear.Outcome;
import hunt.Round;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import search.Dice;
import workload.Caller;
import workload.Event;
import workload.LoadShape;

/** Decides what the clients of one round ask next. Every value is unique, so that each read names its write. */
final class KeyMix {
    private static final int RECENT = 8;
    /** Up to this size all values are padded, so that each write spans sectors and can be torn. */
    private static final int MAX_MEAN_BYTES = 5000;
    /** The limit for one round, beyond which values are short. */
    private static final long MAX_PADDED_BYTES = 8_000_000;

    private static final int BATCH_SIZE = 3;

    private static final List<Integer> LARGE_BYTES = List.of(0, 3000, 100_000);
    /** Large values stay in each later snapshot, and make it costly. */
    private static final List<Integer> LEAN_LARGE_BYTES = List.of(0, 0, 0, 0, 0, 3000, 3000, 100_000);

    private static final int UNIQUE_PERCENT = 40;
    /** A lean round has too few reads to see a lost write before it is overwritten. */
    private static final int LEAN_UNIQUE_PERCENT = 65;

    private static final int LEAN_LATEST_PERCENT = 85;

    private final Round round;
    private final Abilities abilities;
    private final List<KeyOperation> writes;
    private final boolean localReads;
    private final int largeBytes;
    private final boolean hot;
    private final boolean lean;
    private final List<Key> written;
    private final AtomicInteger numbers = new AtomicInteger();
    private final AtomicLong paddedBytes = new AtomicLong();
    private final Rivals rivals = new Rivals();
    private final SharedKey register;
    private final SharedKey list = new SharedKey(Key.Use.LIST);
    private volatile String registerValue = "none";
    private volatile Optional<Key> latest = Optional.empty();

    /** A key that all clients use. Unless it is hot, it is replaced before its history gets hard to check. */
    private final class SharedKey {
        private static final int MAX_WRITES = 60;
        private static final int MAX_LEAN_WRITES = 4;
        private static final int MAX_OPEN = 6;

        private final Key.Use use;
        private int generation;
        private int acknowledged;
        private int open;
        private int lastAcknowledged;

        SharedKey(Key.Use use) {
            this.use = use;
        }

        /** Reads stay with the key that has data, while writes of unknown outcome pile up on later ones. */
        synchronized Key toRead() {
            return Key.of(round, use, lastAcknowledged);
        }

        Event<KeyOp, Answer> write(Caller<Client> caller, Function<Key, KeyOp> op) {
            int used = begin();
            Event<KeyOp, Answer> done = caller.send(op.apply(Key.of(round, use, used)));
            end(used, done.outcome());
            return done;
        }

        private synchronized int begin() {
            int maxWrites = lean && use == Key.Use.REGISTER ? MAX_LEAN_WRITES : MAX_WRITES;
            if (use != Key.Use.HOT && (acknowledged >= maxWrites || open >= MAX_OPEN)) {
                generation++;
                acknowledged = 0;
                open = 0;
            }
            open++;
            return generation;
        }

        private synchronized void end(int used, Outcome outcome) {
            if (outcome == Outcome.OK) lastAcknowledged = used;
            if (used != generation || outcome == Outcome.UNKNOWN) return;
            open--;
            if (outcome == Outcome.OK) acknowledged++;
        }
    }

    /** The older keys are unique ones of earlier rounds, which are read and deleted, too. */
    KeyMix(Round round, Abilities abilities, Collection<Key> olderKeys) {
        this.round = round;
        this.abilities = abilities;
        writes = new ArrayList<>(round.choices().subset("operations", abilities.operations()));
        localReads = writes.remove(KeyOperation.LOCAL_GET);
        if (round.load() == LoadShape.GROWTH) writes.retainAll(List.of(KeyOperation.BATCH));
        largeBytes = round.choices().chooseFrom("large-values", round.isLean() ? LEAN_LARGE_BYTES : LARGE_BYTES);
        lean = round.isLean();
        hot = round.load() == LoadShape.HOT_KEY;
        register = new SharedKey(hot ? Key.Use.HOT : Key.Use.REGISTER);
        written = Collections.synchronizedList(new ArrayList<>(olderKeys));
    }

    void write(Caller<Client> caller) {
        Dice dice = caller.dice();
        int number = numbers.incrementAndGet();
        boolean large = largeBytes > 0
                && dice.random().nextInt(largeBytes) < MAX_MEAN_BYTES
                && paddedBytes.get() < MAX_PADDED_BYTES;
        Event<KeyOp, Answer> done = write(caller, number, "v" + number + (large ? "~" + largeBytes : ""));
        if (lean && done.ok()) latest = done.op().actions().keySet().stream().findFirst();
        if (large && done.ok()) paddedBytes.addAndGet(largeBytes);
    }

    private Event<KeyOp, Answer> write(Caller<Client> caller, int number, String value) {
        Dice dice = caller.dice();
        if (hot) return overwrite(caller, value, writes.contains(KeyOperation.CAS) && dice.chance(60));
        Key unique = Key.of(round, Key.Use.UNIQUE, number);
        Optional<KeyOperation> rival = rivals.next();
        if (rival.isPresent()) return send(caller, rival.get(), number, value);
        if (writes.isEmpty() || dice.chance(lean ? LEAN_UNIQUE_PERCENT : UNIQUE_PERCENT))
            return add(caller, new KeyOp.Set(unique, value));
        KeyOperation operation = dice.oneOf(writes);
        if (!lean) return send(caller, operation, number, value);
        return rivals.inviteDuring(operation, () -> send(caller, operation, number, value));
    }

    private Event<KeyOp, Answer> send(Caller<Client> caller, KeyOperation operation, int number, String value) {
        Dice dice = caller.dice();
        Key unique = Key.of(round, Key.Use.UNIQUE, number);
        return switch (operation) {
            case APPEND -> list.write(caller, key -> new KeyOp.Append(key, "v" + number));
            case BATCH ->
                add(
                        caller,
                        new KeyOp.Batch(IntStream.range(0, BATCH_SIZE)
                                .boxed()
                                .collect(Collectors.toMap(i -> unique + "-" + i, i -> "v" + number + "-" + i))));
            case DELETE ->
                written.isEmpty() || dice.chance(50)
                        ? register.write(caller, KeyOp.Delete::new)
                        : caller.send(new KeyOp.Delete(dice.oneOf(written)));
            case CAS -> overwrite(caller, value, dice.chance(75));
            case SET, LOCAL_GET -> overwrite(caller, value, false);
        };
    }

    private Event<KeyOp, Answer> overwrite(Caller<Client> caller, String value, boolean conditional) {
        Event<KeyOp, Answer> done = register.write(
                caller, key -> conditional ? new KeyOp.Cas(key, registerValue, value) : new KeyOp.Set(key, value));
        if (done.ok() && (!conditional || done.result().flag())) registerValue = value;
        return done;
    }

    private Event<KeyOp, Answer> add(Caller<Client> caller, KeyOp write) {
        Event<KeyOp, Answer> done = caller.send(write);
        if (done.ok()) written.add(write.actions().keySet().iterator().next());
        return done;
    }

    void read(Caller<Client> caller) {
        Dice dice = caller.dice();
        boolean locally = localReads && !hot && dice.chance(25);
        caller.send(abilities.get(locally ? recentlySent(dice) : toRead(dice), locally));
    }

    private Key recentlySent(Dice dice) {
        return Key.of(
                round, Key.Use.UNIQUE, Math.max(0, numbers.get() - dice.random().nextInt(RECENT)));
    }

    /** Most reads ask for the latest writes, which a stale node lacks. */
    private Key toRead(Dice dice) {
        if (hot) return register.toRead();
        if (latest.isPresent() && dice.chance(LEAN_LATEST_PERCENT)) return latest.orElseThrow();
        int choice = dice.random().nextInt(10);
        if (choice < 2 && writes.contains(KeyOperation.APPEND)) return list.toRead();
        boolean registerUsed = writes.contains(KeyOperation.SET) || writes.contains(KeyOperation.CAS);
        if (written.isEmpty() || (choice < 5 && registerUsed)) return register.toRead();
        return choice == 9 ? dice.oneOf(written) : written.get(written.size() - 1);
    }
}
