package systems.queue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import driver.NotTaken;
import driver.QueueServer;
import driver.QueueServer.Client;
import driver.QueueServer.Reason;
import driver.QueueServer.Settings;
import driver.Refused;
import fault.Injected;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import kit.Patience;
import kit.SetupError;
import systems.own.Session;
import systems.queue.QueueHistory.Step;

/** A producer or a consumer. Bodies are strings with one character for each byte. */
public final class QueueClient extends Session<Client> {
    public static final String CONFIRMED = "confirmed";
    public static final String REFUSED = "refused";
    private final Queues queues;
    private final QueueHistory history;
    private Message held;
    private int sent;

    /** A message as it was delivered. */
    public record Message(String queue, String body, boolean redelivered, Reason reason) {
        @Override
        public String toString() {
            return QueueHistory.shown(body) + (redelivered ? ", redelivered" : "");
        }
    }

    QueueClient(Queues queues, int node, QueueServer server, QueueHistory history) {
        super(queues, node, Client.class, server::connect);
        this.queues = queues;
        this.history = history;
    }

    QueueClient declare(String queue, Settings settings) {
        tell("declare " + queue + " with " + settings, it -> it.declare(queue, settings));
        return this;
    }

    /** Returns {@link #CONFIRMED}, or {@link #REFUSED} and the server's reason. */
    public String offer(String queue, String body) {
        Step step = Step.PERHAPS_SENT;
        try {
            String answer = ask("send " + QueueHistory.shown(body) + " to " + queue, it -> {
                try {
                    it.send(queue, body.getBytes(ISO_8859_1));
                    return CONFIRMED;
                } catch (Refused | NotTaken e) {
                    return REFUSED + ": " + e.getMessage();
                }
            });
            step = answer.equals(CONFIRMED) ? Step.CONFIRMED : Step.REFUSED;
            return answer;
        } finally {
            history.add(queue, body, step, last());
        }
    }

    /** Sends a message that the server must confirm, and returns its body. */
    public String send(String queue, String body) {
        if (offer(queue, body).equals(CONFIRMED)) return body;
        throw SetupError.ofServer("request.gets-an-answer", last().words() + ", by " + last().client(), "");
    }

    /** Sends so many new messages, such as {@code c2-17}, and returns their bodies. */
    public List<String> send(String queue, int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> send(queue, name() + "-" + ++sent))
                .toList();
    }

    public void sendUrgent(String queue, String body) {
        tell("send " + body + " to " + queue + ", urgent", it -> it.sendUrgent(queue, body.getBytes(ISO_8859_1)));
        history.add(queue, body, Step.CONFIRMED, last());
    }

    /** Asks once for a message, and holds it. An empty answer does not prove that the queue is empty. */
    public Optional<Message> poll(String queue) {
        Optional<Message> got = ask(
                "receive from " + queue,
                it -> it.receive(queue)
                        .map(d -> new Message(queue, new String(d.body(), ISO_8859_1), d.redelivered(), d.reason())),
                answer -> answer.map(Message::toString).orElse("nothing"));
        got.ifPresent(message -> {
            held = message;
            history.add(queue, held.body(), held.redelivered() ? Step.REDELIVERED : Step.DELIVERED, last());
        });
        return got;
    }

    private Optional<Message> pollUntil(BooleanSupplier isOver, String queue) {
        for (; ; queues.pass(Duration.ofMillis(50))) {
            boolean lastTry = isOver.getAsBoolean();
            Optional<Message> got = poll(queue);
            if (got.isPresent() || lastTry) return got;
        }
    }

    /** Waits for a message that is due, for as long as the contract allows. */
    public Optional<Message> receive(String queue) {
        return pollUntil(Patience.of(queues.deliveryBound())::isOver, queue);
    }

    /** Waits for a message that need not come, so a busy machine does not stretch the time. */
    public Optional<Message> receive(String queue, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        return pollUntil(() -> System.nanoTime() > end, queue);
    }

    /** Receives and acknowledges the messages that are due, and up to ten that follow within a second each. */
    public List<Message> take(String queue, int due) {
        List<Message> all = new ArrayList<>();
        while (all.size() < due + 10) {
            Optional<Message> got = all.size() < due ? receive(queue) : receive(queue, queues.seconds(1));
            if (got.isEmpty()) break;
            all.add(got.get());
            ack();
        }
        return all;
    }

    /** As {@link #take}, the bodies alone. */
    public List<String> bodies(String queue, int due) {
        return take(queue, due).stream().map(Message::body).toList();
    }

    public void ack() {
        Step step = Step.PERHAPS_ACKED;
        try {
            tell("ack " + QueueHistory.shown(held.body()), Client::ack);
            step = Step.ACKED;
        } finally {
            history.add(held.queue(), held.body(), step, last());
        }
    }

    public void giveBack() {
        tell("give back " + QueueHistory.shown(held.body()), Client::giveBack);
        history.add(held.queue(), held.body(), Step.GIVEN_BACK, last());
        held = null;
    }

    @Override
    public Injected cut() {
        if (held != null) history.add(held.queue(), held.body(), Step.CUT_OFF, event("cut off"));
        return super.cut();
    }

    public void begin() {
        tell("begin", Client::begin);
    }

    public void commit() {
        tell("commit", Client::commit);
    }

    public void rollback() {
        tell("roll back", Client::rollback);
    }
}
