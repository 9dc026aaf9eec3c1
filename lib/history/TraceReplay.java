package history;

import cluster.Script;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Repository;
import kit.SetupError;
import kit.TextFile;
import kit.os.BoundedRun;

/**
 * Has TLC judge whether a trace of answered writes is one that a correct object store could have given
 * (docs/contracts/object-store.md#traces; the rules themselves stand in TraceReplay.tla).
 */
public final class TraceReplay {
    private static final String RULES = "TraceReplay.tla";
    private static final int EXIT_REJECTED = 12;
    private static final int ERROR_TAIL_CHARS = 2_000;

    private TraceReplay() {}

    /** What TLC found. */
    public enum Outcome {
        /** Every event was legal where it stands. */
        ACCEPTED,
        /** Some event was not. */
        REJECTED
    }

    /** @param reason the violated invariant, and which event, counted from 1, stopped being legal and why */
    public record Judgement(Outcome outcome, String reason) {}

    /**
     * Replays a trace that starts on an empty store. Time grows with the square of the number of events:
     * up to some hundred events take hardly more than one, a thousand take seconds.
     *
     * @param folder made if missing; best fresh, one per check
     * @param events in the order in which the writes took effect per path; may be empty
     * @throws IllegalStateException if TLC gives no verdict (its last lines are in the message), or on the timeout
     * @throws UncheckedIOException if the folder cannot be written
     */
    static Judgement check(Path folder, List<TraceEvent> events, TraceJudge by) {
        if (!Files.isRegularFile(by.tlcJar())) throw new IllegalStateException("no TLC jar at " + by.tlcJar());
        try {
            Path home = Files.createDirectories(folder).toAbsolutePath();
            layOut(home, events, Math.clamp(by.minWriteReplicas(), 1, by.replicaCount()));
            Path log = home.resolve("tlc.log");
            int exit = run(tlc(home, by.tlcJar(), events.size() + 1), log, by.limit());
            String output = TextFile.of(log);
            String refusal = TlcLog.refusal(output, events);
            if (exit == EXIT_REJECTED && refusal != null)
                return new Judgement(Outcome.REJECTED, refusal);
            if (exit == 0 && output.contains("every event was replayed"))
                return new Judgement(Outcome.ACCEPTED, "all " + events.size() + " events are legal");
            throw new IllegalStateException("TLC gave no verdict (exit code %d), see %s; its output ends:%n%s"
                .formatted(exit, log, output.substring(Math.max(0, output.length() - ERROR_TAIL_CHARS))));
        } catch (IOException e) {
            throw new UncheckedIOException("trace check in " + folder, e);
        }
    }

    private static void layOut(Path home, List<TraceEvent> events, int writeQuorum) throws IOException {
        writeJson(home.resolve("trace.json"), events);
        Files.writeString(home.resolve("Recorded.tla"), TraceFile.module(events, writeQuorum));
        Files.writeString(home.resolve("TraceReplay.cfg"), "INIT Init\nNEXT Next\nINVARIANT EveryEventIsLegal\n");
        Files.writeString(home.resolve(RULES), TextFile.beside(TraceReplay.class, RULES));
    }

    /**
     * TLC in a JVM of its own, as it ends with System.exit. A trace is one behaviour, so it is simulated: for a search
     * TLC opens a port. Its own modules are unpacked to java.io.tmpdir, where parallel runs would meet.
     */
    private static ProcessBuilder tlc(Path home, Path tlcJar, int steps) {
        return ChildProcess.of(ChildProcess.java("-Xmx256m", "-Djava.io.tmpdir=" + home,
            "-cp", tlcJar.toAbsolutePath().toString(), "tlc2.TLC",
            "-simulate", "num=1", "-depth", "" + steps, "-nowarning", RULES)).directory(home.toFile());
    }

    private static int run(ProcessBuilder program, Path log, Duration timeout) throws IOException {
        try {
            return BoundedRun.of(program.redirectErrorStream(true).redirectOutput(log.toFile()), timeout).orElseThrow(
                () -> new IllegalStateException("TLC gave no verdict within " + timeout + ", killed; see " + log));
        } catch (SetupError e) {
            throw new IllegalStateException(e.getMessage() + " while TLC was running, killed", e);
        } finally {
            Leftovers.deleteTree(log.resolveSibling("states"));
        }
    }

    /** The TLC jar that servers/tlc.java names, fetched at the first call. */
    public static Path bundledTlc() {
        return Script.of("servers/tlc.java", Repository.find(), Map.of()).jars().getLast();
    }

    /**
     * Writes a trace file, one event per line.
     *
     * @throws UncheckedIOException if the file cannot be written
     */
    public static void writeJson(Path file, List<TraceEvent> events) { TraceFile.write(file, events); }
}
