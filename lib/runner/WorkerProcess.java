package runner;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import kit.ChildProcess;
import kit.Repository;
import kit.SqliteLibrary;
import kit.Unchecked;
import kit.cleanup.CaseLeftovers;
import kit.cleanup.Lifeline;
import kit.os.Namespaces;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import kit.text.Json;

/** A {@link Worker} as its runner sees it. Used by one thread, except for {@link #stop} and {@link #kill}. */
final class WorkerProcess {
    private static final int BYE_LIMIT_SECONDS = 5;
    private static final int DRAIN_LIMIT_MS = 500;
    private static final Duration LONGEST_PAUSE = Duration.ofDays(365);
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private final Process process;
    private final PrintWriter orders;
    private final BlockingQueue<Optional<Wire.Report>> reports = new LinkedBlockingQueue<>();
    private final WorkerOutput output;
    private volatile String step = "";

    private WorkerProcess(Process process) {
        this.process = process;
        orders = new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8);
        output = new WorkerOutput(process.getInputStream(), reports);
        Thread.ofPlatform().daemon().name("worker-" + process.pid()).start(output);
        process.onExit().thenRun(this::exited);
    }

    /** @param classPath one that holds the kit */
    static WorkerProcess start(Repository repository, String classPath, List<String> options, boolean onPrivateNetwork) {
        String tag = UUID.randomUUID().toString();
        String temporary = Path.of(System.getProperty("java.io.tmpdir"), "casebook-worker-" + tag).toString(); // made by the worker, once its reaper knows
        List<String> line = new ArrayList<>(ownSession());
        line.addAll(ChildProcess.java("--enable-native-access=ALL-UNNAMED", "-Xmx1g", "-Xlog:disable",
            "-D" + Lifeline.TAG_PROPERTY + "=" + tag,
            "-Djava.io.tmpdir=" + temporary, "-D" + CaseLeftovers.OWN_TEMPORARY + "=" + temporary));
        line.addAll(SqliteLibrary.options(repository));
        if (options.stream().anyMatch(option -> option.matches("-XX:\\+Use\\w+GC"))) line.remove("-XX:+UseSerialGC");
        line.addAll(options);
        line.addAll(List.of("-cp", classPath, Worker.class.getName()));
        var builder = ChildProcess.of(line).redirectErrorStream(true);
        builder.environment().put(Lifeline.TAG_VARIABLE, tag); // so that whatever a case starts is known as its own
        builder.environment().put("TMPDIR", temporary);
        builder.environment().put("CASEBOOK_HOME", repository.root().toString());
        builder.environment().put("CASEBOOK_FOLDER", repository.folder().toString());
        return Unchecked.get("cannot start a worker",
            () -> new WorkerProcess(onPrivateNetwork ? Namespaces.start(builder) : builder.start()));
    }

    /** Ctrl-C reaches a whole session: without one of its own, servers would die under cases that are still judged. */
    private static List<String> ownSession() {
        List<String> words = OperatingSystem.ownSession();
        if (words.isEmpty() && WARNED.compareAndSet(false, true)) System.err.println("neither setsid nor perl is on the PATH: after Ctrl-C, cases that are still running lose their servers");
        return words;
    }

    /**
     * Runs one case and waits for its report: how it ended, or that it is HELD or PAUSED.
     *
     * @throws WorkerLost when the worker is gone, or is killed because the limit passed
     */
    Wire.Report run(Wire.Order order, long limitMs, Consumer<Wire.Report> progress) throws WorkerLost {
        step = "";
        orders.println(Json.line(order));
        return report(limitMs, progress);
    }

    /** Lets go of the servers of a case that was reported as HELD. Returns its final report. */
    Wire.Report release(long limitMs) throws WorkerLost {
        orders.println(Json.line(Wire.Order.of(Wire.Order.Kind.RELEASE)));
        return report(limitMs, progress -> {});
    }

    /** Lends the terminal to a case that was reported as PAUSED. Returns when the case resumes. */
    void lend(Optional<String> terminal) throws WorkerLost {
        var order = new Wire.Order(Wire.Order.Kind.TERMINAL, terminal.orElse(null), List.of(), List.of(), null);
        orders.println(Json.line(order));
        report(LONGEST_PAUSE.toMillis(), _ -> {});
    }

    /** Waits for the next report that is more than progress. */
    Wire.Report report(long limitMs, Consumer<Wire.Report> progress) throws WorkerLost {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
        while (true) {
            var report = Unchecked.get(() -> reports.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
            if (report == null) {
                kill();
                throw new WorkerLost("gave no result within " + limitMs / 1000 + " s" + where() + ", so its worker was killed");
            }
            if (report.isEmpty()) throw new WorkerLost("its worker ended with exit code " + exitCode() + where());
            Wire.Report.Kind kind = report.get().kind();
            if (kind == Wire.Report.Kind.STEP) step = report.get().text();
            else if (kind != Wire.Report.Kind.PREPARES && kind != Wire.Report.Kind.VIOLATION) return report.get();
            progress.accept(report.get());
        }
    }

    private String where() { return step.isEmpty() ? "" : " in step '" + step + "'"; }

    /** What the JVM itself, or a child with inherited output, printed last. */
    List<String> lastLines() { return output.others(); }

    /** A child that inherited the output would keep the stream open for ever; what the worker wrote last comes within a moment. */
    private void exited() {
        Unchecked.await(() -> TimeUnit.MILLISECONDS.sleep(DRAIN_LIMIT_MS));
        reports.add(Optional.empty());
    }

    private String exitCode() {
        Unchecked.await(() -> process.waitFor(DRAIN_LIMIT_MS, TimeUnit.MILLISECONDS));
        return process.isAlive() ? "unknown" : String.valueOf(process.exitValue());
    }

    /** Between cases: lets the worker end what it shares between cases, and then ends it. */
    void end() {
        rest();
        kill();
    }

    /** The CPU time that it and its servers have used so far. */
    long cpuMs() { return ProcessTable.cpuMs(process.toHandle()); }

    boolean isAlive() { return process.isAlive(); }

    /** Between runs: lets the worker end what cases share. Returns whether it can take more of them. */
    boolean rest() {
        orders.println(Json.line(Wire.Order.of(Wire.Order.Kind.REST)));
        return Unchecked.orElse(false, () -> report(BYE_LIMIT_SECONDS * 1000L, _ -> {}).kind() == Wire.Report.Kind.BYE);
    }

    /** In mid-case: asks the worker to close servers, keep the partial result and end. */
    void stop() { orders.println(Json.line(Wire.Order.of(Wire.Order.Kind.STOP))); }

    /** At once, and without waiting for its reaper, which ends the servers. */
    void cut() { process.destroyForcibly(); }

    /** At once; its reaper ends the servers. Returns when the process and its reaper are gone, or after some seconds. */
    void kill() {
        List<ProcessHandle> children = process.children().toList();
        process.destroyForcibly();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(BYE_LIMIT_SECONDS);
        Unchecked.await(() -> {
            process.waitFor(BYE_LIMIT_SECONDS, TimeUnit.SECONDS);
            for (ProcessHandle child : children) while (child.isAlive() && System.nanoTime() < deadline) TimeUnit.MILLISECONDS.sleep(5);
        });
    }
}
