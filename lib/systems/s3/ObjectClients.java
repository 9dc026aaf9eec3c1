package systems.s3;

import static history.linear.Linearizable.linearizable;
import static org.hamcrest.Matchers.greaterThan;

import fault.Injected;
import history.linear.Action;
import history.linear.Answer;
import history.linear.Budget;
import history.linear.Judgement;
import history.linear.Linearizability;
import history.linear.Recorder;
import http.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import kit.Case;
import systems.schedule.KeyClients;

/**
 * Clients that put, get and delete the same few objects all the time, whatever happens to the server. Each object is a register, whose version is its ETag where conditions name it. Each
 * request is sent once: an SDK would repeat it, and tell the answer of the last one.
 */
public final class ObjectClients extends KeyClients {
    private static final int CLIENTS = 6;
    private static final Duration PACE = Duration.ofMillis(5);
    private static final Duration BEFORE = Duration.ofSeconds(2);
    private static final Duration WHILE = PATIENCE.plusSeconds(2); // so that clients give up
    private static final Duration BACK = Duration.ofSeconds(15);
    private static final int SOME = 20;
    private final JudgedBucket s3;
    private final String name;
    private final boolean conditions;
    /** Of the object that each client read last. */
    private final ThreadLocal<String> etag = new ThreadLocal<>();

    private ObjectClients(Case c, JudgedBucket s3, String name, boolean conditions) {
        super(c, name + ".jsonl", PACE);
        this.s3 = s3;
        this.name = name;
        this.conditions = conditions;
    }

    /** Begins at once. @param name of their history, and of the folder of their objects; @param conditions whether half of the writes have one */
    public static ObjectClients on(Case c, JudgedBucket s3, String name, boolean conditions) {
        var clients = c.closeAtEnd(new ObjectClients(c, s3, name, conditions));
        clients.begin(c, CLIENTS, 1);
        return clients;
    }

    @Override
    protected String key(int number) {
        return name + "/" + number;
    }

    @Override
    protected Seen one(Recorder.Client client, int number, String at, SplittableRandom random) {
        int choice = random.nextInt(100);
        return choice < 50
                ? get(client, at)
                : choice < 60
                        ? delete(client, at)
                        : conditions && choice < 80 ? putIf(client, at, etag.get()) : put(client, at);
    }

    private Seen get(Recorder.Client client, String key) {
        return asked(client.call("s3", key, new Action.Get()), s3.signed("GET", key), reply -> {
            if (reply.status() == 404) return Answer.absent();
            if (reply.status() != 200) return null;
            etag.set(reply.header("etag"));
            return conditions ? Answer.read(reply.text(), etag.get()) : Answer.read(reply.text());
        });
    }

    private Seen put(Recorder.Client client, String key) {
        String value = client.nextValue(key);
        return asked(
                client.call("s3", key, new Action.Set(value)),
                upload(key, value),
                reply -> reply.status() != 200
                        ? null
                        : conditions ? Answer.stored(reply.header("etag")) : Answer.done());
    }

    private SignedRequest upload(String key, String value) {
        return s3.signed("PUT", key).header("content-type", "text/plain").body(value.getBytes(StandardCharsets.UTF_8));
    }

    /** @param etag null: only if there is no object */
    private Seen putIf(Recorder.Client client, String key, String etag) {
        String value = client.nextValue(key);
        SignedRequest request = etag == null
                ? upload(key, value).header("if-none-match", "*")
                : upload(key, value).header("if-match", etag);
        return asked(
                client.call("s3", key, new Action.PutIf(etag, value)),
                request,
                reply -> reply.status() == 200
                        ? Answer.applied(reply.header("etag"))
                        : reply.status() == 412 || reply.status() == 404 ? Answer.applied(false) : null);
    }

    private Seen delete(Recorder.Client client, String key) {
        return asked(
                client.call("s3", key, new Action.Delete()),
                s3.signed("DELETE", key),
                reply -> reply.status() == 204 ? Answer.done() : null);
    }

    private static Seen asked(Recorder.Call call, SignedRequest request, Function<Reply, Answer> meaning) {
        return asked(call, () -> request.within(PATIENCE).request().sendOnce(), meaning);
    }

    /**
     * They ask their server while something is wrong with it, and go on afterwards.
     *
     * @param what begins names of checks, {@code WHAT.are-linearizable}; @param after likewise, {@code AFTER.serves-on}
     */
    public static void judgeAcross(Case c, JudgedBucket s3, String what, String after, Supplier<Injected> fault) {
        try (var clients = on(c, s3, what, false)) {
            LockSupport.parkNanos(BEFORE.toNanos());
            try (var injected = fault.get()) {
                LockSupport.parkNanos(WHILE.toNanos());
            }
            int before = clients.answered();
            c.checkWithin(BACK, after + ".serves-on", clients::answered, greaterThan(before + SOME));
            c.check(what + ".are-linearizable", clients.judge(), linearizable());
        }
    }

    /** Ends them, and judges whether an order of all operations explains the answers that {@link ReadsBesideWrites} binds. */
    public Judgement judge() {
        stop();
        return Linearizability.judge(ReadsBesideWrites.allowed(history()), Budget.standard());
    }
}
