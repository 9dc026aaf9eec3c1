package systems.queue;

import driver.QueueServer.Client;
import driver.QueueServer.Delivery;
import driver.QueueServer.Settings;
import driver.Refused;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import systems.own.Planted;
import systems.own.Planted.Caught;

/** The defects that {@code --defect} plants in a queue, to see its checks fail. */
final class Defects {
    static final List<Planted> ALL = List.of(
            new Planted(
                    "sends-lost",
                    "1, 4, 13, 14, 15, 16, 17, 18",
                    "each third message is confirmed and dropped",
                    "send",
                    call -> call.isEvery(3) ? null : call.passOn()),
            new Planted("sends-doubled", "3, 5", "each fifth message is stored twice", "send", call -> {
                if (call.isEvery(5)) call.passOn();
                return call.passOn();
            }),
            new Planted("bodies-changed", "2", "each fourth body gains a byte", "send", call -> {
                byte[] body = (byte[]) call.arguments().get(1);
                return call.passOnWith(1, Arrays.copyOf(body, body.length + (call.isEvery(4) ? 1 : 0)));
            }),
            new Planted("overtaken", "4", "each seventh message moves to the end", "receive", Defects::overtaken),
            new Planted(
                    "acks-lost",
                    "3",
                    "each third acknowledgement is dropped",
                    "ack",
                    call -> call.isEvery(3) ? null : call.passOn()),
            new Planted("acked-on-delivery", "6, 7", "a message is deleted as it is delivered", "receive", call -> {
                Optional<Delivery> got = received(call);
                if (got.isPresent()) ((Client) call.client()).ack();
                return got;
            }),
            new Planted(
                    "marks-wrong",
                    "8, 13, 14",
                    "the mark is inverted and the reason dropped",
                    "receive",
                    call -> received(call).map(d -> new Delivery(d.body(), !d.redelivered()))),
            new Planted(
                    "stuck-after-fault",
                    "9, 10",
                    "nothing is delivered after a fault",
                    "receive",
                    call -> call.followsAFault() ? Optional.empty() : call.passOn()),
            new Planted(
                    "settings-ignored",
                    "13, 14, 15, 19",
                    "queues have no settings",
                    "declare",
                    call -> call.passOnWith(1, Settings.NONE)),
            new Planted("always-full", "15", "each message is refused", "send", _ -> {
                throw new Refused("full");
            }),
            new Planted("urgent-lost", "16", "urgent messages are dropped", "sendUrgent", _ -> null),
            new Planted("begin-ignored", "17, 18", "requests take effect without a commit", "begin", _ -> null),
            new Planted("commit-ignored", "17, 18", "a commit does nothing", "commit", _ -> null));

    private Defects() {}

    private static Optional<Delivery> received(Caught call) throws Exception {
        return ((Optional<?>) call.passOn()).map(Delivery.class::cast);
    }

    private static Object overtaken(Caught call) throws Exception {
        Optional<Delivery> got = received(call);
        if (got.isEmpty() || !call.isEvery(7)) return got;
        ((Client) call.client())
                .send((String) call.arguments().getFirst(), got.get().body());
        ((Client) call.client()).ack();
        return call.passOn();
    }
}
