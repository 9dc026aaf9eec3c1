package kit;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The same work several times at the same time. What it throws once is thrown here. */
public final class Together {
    private Together() {}

    /** Returns when it is done on all. */
    public static <T> void each(Collection<T> all, Consumer<T> work) {
        try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
            all.stream()
                    .map(one -> pool.submit(() -> work.accept(one)))
                    .toList()
                    .forEach(Together::result);
        }
    }

    /** By clients that begin at one moment. Returns what each came to, in the order of their numbers. @param work by the number of the client, from 0 */
    public static <T> List<T> atOnce(int clients, IntFunction<T> work) {
        return atOnce(clients, work, () -> {});
    }

    /** @param begin is done as the barrier falls */
    public static <T> List<T> atOnce(int clients, IntFunction<T> work, Runnable begin) {
        var ready = new CountDownLatch(clients);
        var go = new CountDownLatch(1);
        try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<T>> begun = IntStream.range(0, clients)
                    .mapToObj(i -> pool.submit(() -> {
                        ready.countDown();
                        go.await();
                        return work.apply(i);
                    }))
                    .toList();
            Unchecked.run(ready::await);
            begin.run();
            go.countDown();
            return begun.stream().map(Together::result).collect(Collectors.toList());
        }
    }

    /** Work with the numbers from 0 on, shared out among clients that begin at one moment. */
    public static void share(int clients, int count, IntConsumer work) {
        atOnce(clients, client -> {
            for (int i = client; i < count; i += clients) work.accept(i);
            return client;
        });
    }

    /** Waits for it. */
    public static <T> T result(Future<T> work) {
        return Unchecked.orThrow(
                work::get, e -> e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e));
    }
}
