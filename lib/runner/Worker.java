package runner;

import compile.CompileError;
import compile.MainClass;
import compile.SharedJvm;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Header;
import kit.Hold;
import kit.Relaunch;
import kit.Result;
import kit.SetupError;
import kit.Unchecked;
import kit.cleanup.CaseLeftovers;
import kit.cleanup.CommandEnd;
import kit.cleanup.Lifeline;
import kit.cleanup.SharedProcesses;
import kit.os.ClassPath;
import kit.pause.Terminal;
import kit.text.Secrets;
import kit.text.WriteRetries;
import kit.verdict.MissingLibrary;

/**
 * A JVM that runs cases one after the other for run_all, each in a class loader of its own; the kit is shared. It ends
 * at once when the runner is gone, whose death its standard input tells; its reaper then cleans up.
 */
public final class Worker implements Case.Host {
    private static final int RUNNER_GONE = 137;
    private static final int STOPPED = 130;
    private static final int THREADS_END_MS = 300;

    private final PrintStream runner;
    private final CaseOutput output = new CaseOutput();
    private final BlockingQueue<Wire.Order> orders = new LinkedBlockingQueue<>();
    private final BlockingQueue<Wire.Order> terminals = new LinkedBlockingQueue<>();
    private Header header;
    private boolean ended;
    private boolean relaunch;
    private volatile Hold hold;

    private Worker(PrintStream runner) { this.runner = runner; }

    public static void main(String[] args) throws Exception {
        var worker = new Worker(new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8));
        InputStream orders = System.in;
        System.setIn(InputStream.nullInputStream());
        var printed = new PrintStream(worker.output, true, StandardCharsets.UTF_8);
        System.setOut(printed);
        System.setErr(printed);
        Thread.ofPlatform().daemon().name("worker-listens").start(() -> worker.listen(orders));
        Case.hostedBy(worker);
        Secrets.shareWith(secret -> worker.report(Wire.Report.Kind.SECRET, secret, false));
        WriteRetries.shareWith(problem -> worker.report(Wire.Report.Kind.WRITE_FAILED, problem, false));
        Lifeline.get().makeOwnTemporary();
        worker.work();
    }

    private void listen(InputStream in) {
        var lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        Unchecked.quietly(() -> lines.lines().map(Wire::order).forEach(this::take));
        Lifeline.get().cut();
        Runtime.getRuntime().halt(RUNNER_GONE);
    }

    /** A shutdown in mid-case lets the kit close servers and keep the partial result; it runs beside this thread. */
    private void take(Wire.Order order) {
        switch (order.kind()) {
            case STOP -> Thread.ofPlatform().start(() -> System.exit(STOPPED));
            case RELEASE -> hold.release();
            case TERMINAL -> terminals.add(order);
            default -> orders.add(order);
        }
    }

    /** Until the runner ends this JVM: leaving by itself takes it 300 ms longer. */
    private void work() throws Exception {
        while (true) {
            Wire.Order order = orders.take();
            if (order.kind() == Wire.Order.Kind.CASE) runCase(order);
            else {
                SharedProcesses.endAll();
                CommandEnd.forget();
                report(Wire.Report.Kind.BYE, null, false);
            }
        }
    }

    private void runCase(Wire.Order order) throws IOException {
        header = Header.of(Path.of(order.file()));
        ended = false;
        relaunch = false;
        output.to(Path.of(order.outputLog()));
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        String broken = call(header, order);
        boolean spent = isSpent(before);
        output.to(null);
        if (relaunch) report(Wire.Report.Kind.RELAUNCH, broken, spent);
        else if (ended) report(Wire.Report.Kind.ENDED, null, spent);
        else report(Wire.Report.Kind.BROKEN, broken == null ? "ended without a verdict: its main does not call Case.run" : broken, spent);
    }

    /** Runs the case's main. Returns what stopped it from giving a result, or null. */
    private String call(Header header, Wire.Order order) {
        List<Path> classes = order.classPath().stream().map(Path::of).toList();
        try (var loader = ClassPath.loader(classes, Worker.class.getClassLoader())) {
            MainClass.call(loader.loadClass(header.mainClass()), order.args().toArray(String[]::new));
            return null;
        } catch (InvocationTargetException e) {
            relaunch = e.getCause() instanceof Relaunch;
            return e.getCause() instanceof SetupError known ? known.getMessage() : MissingLibrary.messageOr(e, e.getCause().toString());
        } catch (ReflectiveOperationException | LinkageError | IOException | CompileError e) {
            return MissingLibrary.messageOr(e, "cannot be started: " + e);
        } finally {
            Thread.currentThread().setContextClassLoader(Worker.class.getClassLoader());
        }
    }

    /** Whether this JVM must take no further case. @param before the threads that it had before the last one */
    static boolean isSpent(Set<Thread> before) {
        return CaseLeftovers.isJvmTainted() || SharedJvm.isSpent() || leftThreads(before);
    }

    /** Threads that the case started and that do not end by themselves could disturb the next one. */
    private static boolean leftThreads(Set<Thread> before) {
        Set<Thread> fresh = new HashSet<>(Thread.getAllStackTraces().keySet());
        fresh.removeAll(before);
        fresh.removeIf(t -> t.isDaemon() || !t.isAlive());
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(THREADS_END_MS);
        Unchecked.await(() -> {
            for (Thread t : fresh) t.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
        });
        return fresh.stream().anyMatch(Thread::isAlive);
    }

    private void report(Wire.Report.Kind kind, String text, boolean spent) {
        String masked = kind == Wire.Report.Kind.SECRET ? text : Secrets.mask(text);
        byte[] line = Wire.line(new Wire.Report(kind, masked, spent)).getBytes(StandardCharsets.UTF_8);
        runner.write(line, 0, line.length);
        runner.flush();
    }

    @Override public Header header() { return header; }

    @Override public void stepBegins(String caseName, String title) { report(Wire.Report.Kind.STEP, title, false); }

    @Override public void prepares(String what) { report(Wire.Report.Kind.PREPARES, what, false); }

    @Override public void violated(String summary) { report(Wire.Report.Kind.VIOLATION, summary, false); }

    @Override public void holds(Result soFar, List<String> running, Hold hold) {
        this.hold = hold;
        report(Wire.Report.Kind.HELD, Stream.of(soFar.notes(), running).flatMap(List::stream).collect(Collectors.joining("\n")), false);
    }

    @Override public boolean lendTerminal(Consumer<Terminal> borrower) {
        report(Wire.Report.Kind.PAUSED, null, false);
        try {
            String device = Unchecked.get(terminals::take).file();
            if (device != null) borrower.accept(Terminal.at(device));
            return device != null;
        } finally {
            report(Wire.Report.Kind.RESUMED, null, false);
        }
    }

    @Override public boolean relaunches() { return true; }

    @Override public void ended(Result result) { ended = true; }
}
