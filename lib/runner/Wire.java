package runner;

import java.util.List;
import java.util.Optional;
import kit.Unchecked;
import kit.text.Json;

/**
 * What runner and worker say to each other, one JSON line each: orders on the worker's standard input, reports on its
 * standard output. A report begins with a mark on a line of its own, because a process that a case started may
 * have inherited that output and write there, too.
 */
final class Wire {
    private static final String MARK = "@casebook ";

    private Wire() {}

    /** @param file of the case, or of the terminal; @param outputLog where the case's own output goes */
    record Order(Kind kind, String file, List<String> classPath, List<String> args, String outputLog) {
        /**
         * CASE: run this one. RELEASE: let go of the servers of one that is HELD. REST: end what cases share, and say
         * bye. STOP: end now, in mid-case. TERMINAL: the answer to PAUSED; its file is null if there is no terminal.
         */
        enum Kind { CASE, RELEASE, REST, STOP, TERMINAL }

        static Order of(Kind kind) { return new Order(kind, null, List.of(), List.of(), null); }
    }

    /** @param spent for ENDED and BROKEN: the case left threads behind, so no other case should run in this worker */
    record Report(Kind kind, String text, boolean spent) {
        /**
         * STEP: text is its title. PREPARES: text says what. HELD: result.json is written, and text says where the
         * servers are that stay. ENDED: result.json is written. BROKEN: no result, text says why. BYE: all is gone.
         * VIOLATION: text names a failed safety check; the case goes on.
         * RELAUNCH: the case needs a worker with a private network; text says why.
         * SECRET: text is a value that the runner has to mask.
         * WRITE_FAILED: text says which result cannot be written; the worker may retry.
         * PAUSED: the case asks for the terminal, which it keeps until it says RESUMED.
         */
        enum Kind { STEP, PREPARES, VIOLATION, HELD, ENDED, BROKEN, BYE, RELAUNCH, SECRET, WRITE_FAILED, PAUSED, RESUMED }
    }

    /** Begins with a line break: what was written before it may lack one. */
    static String line(Report report) { return "\n" + MARK + Json.line(report) + "\n"; }

    static Order order(String line) { return Unchecked.get(() -> Json.MAPPER.readValue(line, Order.class)); }

    /** The report in a line, or empty when somebody else wrote that line. */
    static Optional<Report> report(String line) {
        if (!line.startsWith(MARK)) return Optional.empty();
        String json = line.substring(MARK.length());
        return Unchecked.orElse(Optional.empty(), () -> Optional.of(Json.MAPPER.readValue(json, Report.class)));
    }
}
