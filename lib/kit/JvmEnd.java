package kit;

import java.time.Duration;

/** The end of this JVM, while a case runs in it. */
public final class JvmEnd {
    private JvmEnd() {}

    /** The shutdown hook concludes; the thread that calls this must not do so a second time. */
    public static void await() { Unchecked.await(() -> Thread.sleep(Duration.ofHours(1))); }

    public static void forget(Thread hook) {
        // the JVM refuses it while it shuts down
        Unchecked.orElse(false, IllegalStateException.class, () -> Runtime.getRuntime().removeShutdownHook(hook));
    }
}
