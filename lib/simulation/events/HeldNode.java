package simulation.events;

import java.util.List;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.Wait;
import simulation.kernel.WaitQueue;

/** A node whose threads all stay where they were at an event. Its packets travel on. */
final class HeldNode {
    final SimThread atEvent;
    private final List<SimThread> threads;
    private final WaitQueue released = new WaitQueue();

    HeldNode(SimThread atEvent) {
        this.atEvent = atEvent;
        threads = atEvent.node().processes().stream()
                .flatMap(process -> process.threads().stream())
                .toList();
        threads.forEach(SimThread::hold);
        // a continuation that does nothing leaves the call to the later handlers
        if (!atEvent.call().isAnswered())
            atEvent.call()
                    .block(Wait.of("the fault at its event")
                            .on(released)
                            .uninterruptible()
                            .onWake(_ -> {}));
    }

    /** The thread at the event goes first, so that a fault on the next message hits its own. */
    void release(Kernel kernel) {
        released.wakeAll();
        threads.forEach(SimThread::release);
        kernel.runNext(atEvent);
    }
}
