package simulation.machine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Unchecked;
import kit.os.Namespaces;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import trace.RemoteCalls;
import trace.Tracer;

/**
 * The namespaces and files of one run. All that it writes is in memory, and goes when this is closed or the JVM ends.
 * Its first process is a shell, which only waits: the simulator attaches to it, and makes it start the command.
 */
public final class Sandbox implements AutoCloseable {
    /** A fresh folder, and the default working directory. */
    public static final Path WORK = Path.of("/tmp/casebook-work");

    /** Process 1 may write this file before the run, and so choose the id of the next thread. */
    public static final String LAST_PID = "/proc/sys/kernel/ns_last_pid";

    public static final Path PROCESSES = Path.of("/proc");

    static final String USER = "casebook";
    static final int USER_ID = 1000;
    static final String HOST_NAME = "casebook";
    /** The folder of the simulator's own files. */
    static final Path OWN = Path.of("/run/casebook");

    private static final String READY = "ready";
    private static final String REQUIREMENTS = "Linux 5.12, util-linux 2.36 and user namespaces";

    private final SandboxSpec spec;
    private final Process unshare;
    private final Instant startedAt;
    private ProcessHandle init;
    /** Keeps the mounts after the last process has ended. */
    private FileChannel mountNamespace;

    private PinnedFolder root;
    private PinnedFolder store;

    final List<WritableFolder> writableFolders = new ArrayList<>();

    private Sandbox(SandboxSpec spec, ProcessBuilder launcher) throws IOException {
        this.spec = spec;
        startedAt = Instant.now();
        unshare = launcher.start();
    }

    /** Throws {@link SandboxUnavailable} if this machine does not allow it. */
    public static Sandbox start(SandboxSpec spec) {
        return start(spec, Namespaces.program("unshare"));
    }

    static Sandbox start(SandboxSpec spec, String unshare) {
        if (!Tracer.supportsPlatform()) throw new SandboxUnavailable("it needs Linux on x86-64; use a virtual machine");
        try {
            var sandbox = new Sandbox(spec, launcher(unshare));
            try {
                sandbox.prepare();
                return sandbox;
            } catch (IOException | RuntimeException e) {
                sandbox.close();
                throw e;
            }
        } catch (IOException e) {
            String remedy = Namespaces.remedy(OperatingSystem.here().kernelSettings(), REQUIREMENTS);
            throw new SandboxUnavailable(e.getMessage() + "; " + remedy);
        }
    }

    /** If this JVM dies before it has attached, the shell reads the end of its input and exits. */
    private static ProcessBuilder launcher(String unshare) {
        List<String> line = new ArrayList<>(List.of(unshare, "--user", "--keep-caps"));
        line.addAll(List.of("--map-user=" + USER_ID, "--map-group=" + USER_ID));
        line.addAll(List.of("--mount", "--net", "--ipc", "--uts", "--pid", "--fork", "--kill-child"));
        line.addAll(List.of("/bin/sh", "-c", "echo " + READY + "; read -r nothing"));
        ProcessBuilder builder = ChildProcess.of(line).directory(Path.of("/").toFile());
        builder.environment().clear();
        return builder.redirectErrorStream(true);
    }

    private void prepare() throws IOException {
        String answer = unshare.inputReader().readLine();
        if (!READY.equals(answer)) throw new IOException(answer == null ? "unshare failed" : answer);
        init = ProcessTable.withDescendants(unshare.toHandle()).getLast();
        OperatingSystem.here().offerToOomKiller(init.pid());
        Path folder = OperatingSystem.here().folder(init.pid());
        mountNamespace = FileChannel.open(folder.resolve("ns/mnt"));
        root = new PinnedFolder(folder.resolve("root"));
        RemoteCalls.in(initPid(), process -> {
            new SandboxMounts(this, process).mount(spec);
            InitialState.apply(process);
        });
    }

    /** The outer pid of the first process. */
    public int initPid() {
        return (int) init.pid();
    }

    /**
     * The path by which this JVM reaches an absolute inner path, until {@link #close}. It has no real path, and
     * absolute symbolic links in it lead to outer files.
     */
    public Path outerPath(Path inner) {
        return Path.of(outerPath(inner.toString()));
    }

    String outerPath(String inner) {
        return root.path() + inner;
    }

    public List<String> command() {
        return spec.command;
    }

    /** All variables of the command, sorted by name. */
    public Map<String, String> environment() {
        return Collections.unmodifiableMap(spec.variables);
    }

    public Path directory() {
        return spec.directory;
    }

    /** Keeps the root of the sandbox's tmpfs reachable, although a later mount covers it. */
    void pinStore(Path inner) throws IOException {
        store = new PinnedFolder(outerPath(inner));
    }

    Path store() {
        return Path.of(store.path());
    }

    public SandboxSpec spec() {
        return spec;
    }

    /** The real time before any file of the sandbox was written. */
    Instant startedAt() {
        return startedAt;
    }

    /** Linux kills all processes of a namespace with its first one. */
    @Override
    public void close() {
        if (init != null) init.destroyForcibly();
        else unshare.destroyForcibly();
        unshare.onExit().join();
        if (store != null) store.close();
        if (root != null) root.close();
        if (mountNamespace != null) Unchecked.quietly(mountNamespace::close);
    }
}
