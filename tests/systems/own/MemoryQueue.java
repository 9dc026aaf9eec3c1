package systems.own;

import driver.Place;
import driver.QueueServer;
import driver.Told;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Queues in the memory of the driver, beside a node that does nothing. The setting {@code order=lifo} is a defect. */
public class MemoryQueue implements QueueServer {
    private final Map<String, Deque<Delivery>> queues = new ConcurrentHashMap<>();

    @Override
    public int nodes() {
        return 1;
    }

    @Override
    public List<String> command(Place node, List<Integer> members) {
        return List.of("sleep", "600");
    }

    @Override
    public Told tell(Place node) {
        return Told.noLeader();
    }

    private Deque<Delivery> named(String queue) {
        return queues.computeIfAbsent(queue, _ -> new ConcurrentLinkedDeque<>());
    }

    @Override
    public Client connect(Place node) {
        boolean keepsOrder = node.choose("order", "fifo", "lifo").equals("fifo");
        return new Client() {
            private Deque<Delivery> source;
            private Delivery held;

            @Override
            public void send(String queue, byte[] body) {
                named(queue).add(new Delivery(body, false));
            }

            @Override
            public Optional<Delivery> receive(String queue) {
                source = named(queue);
                held = keepsOrder ? source.pollFirst() : source.pollLast();
                return Optional.ofNullable(held);
            }

            @Override
            public void ack() {
                held = null;
            }

            @Override
            public void giveBack() {
                if (held != null) source.addFirst(new Delivery(held.body(), true));
                held = null;
            }

            @Override
            public void close() {
                giveBack();
            }
        };
    }
}
