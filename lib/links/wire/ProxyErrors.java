package links.wire;

import java.io.IOException;
import kit.ClientThreads;
import kit.SetupError;
import kit.Unchecked;
import kit.verdict.Blame;
import kit.verdict.KitFailure;

/** Tells the end of a connection from an error of the proxy, which ends the case that opened the proxy as ERROR. */
public final class ProxyErrors {
    /** The system's text for EMFILE and ENFILE, for which Java has no exception type. */
    private static final String NO_DESCRIPTORS = "Too many open files";

    private ProxyErrors() {}

    /** Runs work on a connection. Close its sockets only afterwards, so that the case knows before any client does. */
    public static void guard(Unchecked.Action work) {
        try {
            work.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains(NO_DESCRIPTORS)) report(e);
        } catch (RuntimeException e) {
            // these concern a node, such as one that had exited when a fault was to kill it
            if (e instanceof SetupError || Blame.isVerdict(e)) throw e;
            report(e);
        } catch (Exception | Error e) {
            report(e);
        }
    }

    private static void report(Throwable error) {
        KitFailure failure = error instanceof KitFailure own
                ? own
                : new KitFailure("proxy " + Thread.currentThread().getName(), error);
        if (!ClientThreads.report(failure)) throw failure;
    }
}
