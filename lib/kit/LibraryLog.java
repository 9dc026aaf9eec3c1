package kit;

import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

/** What libraries have to say, such as the client of a driver whose server was killed: it stands in the log of the case, and not on the console. */
final class LibraryLog extends StreamHandler {
    private final Trail trail;

    LibraryLog(Trail trail) {
        this.trail = trail;
    }

    /** From now on, in this JVM. */
    static void into(Trail trail) {
        Logger root = LogManager.getLogManager().getLogger("");
        for (Handler before : root.getHandlers()) root.removeHandler(before);
        root.addHandler(new LibraryLog(trail));
    }

    @Override
    public void publish(LogRecord told) {
        String thrown = told.getThrown() == null ? "" : " (" + told.getThrown() + ")";
        trail.note(told.getLoggerName() + ": " + getFormatter().formatMessage(told) + thrown);
    }
}
