package runner;

import compile.CaseCompiler;
import compile.CompileError;
import compile.SharedJvm;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import kit.Leftovers;
import kit.Repository;
import kit.Unchecked;
import kit.cleanup.CommandEnd;
import kit.cleanup.Lifeline;
import kit.cleanup.SharedProcesses;
import kit.cli.Ink;
import kit.os.OperatingSystem;
import runner.DaemonChannel.Request;

/**
 * The JVM of a case or of run_all.java, which stays for the next command: that one finds the kit compiled and the
 * libraries open, and computes a third of what it would. {@code ./jbang} starts it and asks it at its {@link DaemonChannel}.
 * It takes a command only from surroundings like its own, which a JVM cannot change:
 * kit, user, working directory, environment and limits. Between commands it has no server, port or file of a case.
 */
public final class WarmJvm {
    private static final long IDLE_MOST_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final int LOOK_SECONDS = 15;
    /** A script sends its next command within this time. */
    private static final int NEXT_COMMAND_MS = 300;

    private static final int MEMORY_LEAST_MIB = 1024;
    /** The second compilation takes a third of the first, the sixth a fifth. */
    private static final int REHEARSALS = 6;

    private static final int COMMAND_GONE = 137;
    private static final int BROKEN = 1; // as of a JVM whose main method throws
    /** A shell changes these from command to command. */
    private static final Set<String> PASSING = Set.of("_", "SHLVL", "OLDPWD");

    private static final String FUNCTION = "BASH_FUNC_";

    private final DaemonChannel desk;
    private final CaseCompiler compiler;
    private final long startMs = System.currentTimeMillis();
    private final Semaphore becameIdle = new Semaphore(0);
    private String surroundings;
    private volatile Path script;
    private int rehearsed;
    private volatile boolean serves = true;
    private volatile long idleSinceNanos = System.nanoTime();

    private WarmJvm(Path root, Path desk) throws IOException {
        this.desk = new DaemonChannel(desk);
        compiler = new CaseCompiler(new Repository(root));
    }

    /** @param args the checkout, and the folder of the desk */
    public static void main(String[] args) throws IOException {
        CommandEnd.returnsHere();
        var jvm = new WarmJvm(Path.of(args[0]), Path.of(args[1]));
        Thread.ofPlatform().daemon().name("idle").start(jvm::endWhenIdle);
        while (jvm.serve()) {
            jvm.idleSinceNanos = System.nanoTime();
            jvm.becameIdle.release();
        }
        Runtime.getRuntime().halt(0);
    }

    /** Runs one command. Returns whether another one may come. */
    private boolean serve() throws IOException {
        Request request = desk.next();
        serves = true;
        IdleCaches.kitIsUsed();
        script = request.script().toAbsolutePath();
        SharedProcesses.endAll();
        new FileOutputStream(FileDescriptor.out).close(); // pipes of the first command, which would never end
        new FileOutputStream(FileDescriptor.err).close();
        if (surroundings == null) surroundings = request.surroundings();
        boolean same = surroundings.equals(request.surroundings());
        if (!same || !lasting(request.environment()).equals(lasting(System.getenv()))) {
            desk.answer("another");
            return false;
        }
        if (!mayRunHere(request)) {
            desk.answer("fresh");
            return false;
        }
        Thread command = Thread.ofPlatform().daemon().name("command").start(this::endWithCommand);
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        int exitCode = run(request, compiler);
        boolean spent = Worker.isSpent(before);
        serves = false;
        desk.answer(String.valueOf(exitCode));
        Unchecked.run(command::join);
        if (!spent && desk.reopen()) return true;
        desk.remove();
        return false;
    }

    /** A script that does not compile runs here, for its message. */
    private boolean mayRunHere(Request request) throws IOException {
        if (request.arguments().stream().anyMatch(OperatingSystem::namesOpenFile)) return false;
        try {
            return SharedJvm.objection(compiler.compile(List.of(script.normalize()), List.of())
                            .getFirst())
                    .isEmpty();
        } catch (CompileError e) {
            return true;
        }
    }

    /** A command that was killed takes all with it that it began. */
    private void endWithCommand() {
        desk.awaitEndOfCommand();
        if (!serves) return;
        desk.remove();
        Lifeline.get().cut();
        Runtime.getRuntime().halt(COMMAND_GONE);
    }

    private void endWhenIdle() {
        while (true) {
            boolean justEnded = Unchecked.get(() -> becameIdle.tryAcquire(LOOK_SECONDS, TimeUnit.SECONDS));
            if (justEnded) Unchecked.run(() -> Thread.sleep(NEXT_COMMAND_MS));
            if (serves) continue;
            long idleNanos = System.nanoTime() - idleSinceNanos;
            boolean hasRoom = OperatingSystem.here().availableMib() > MEMORY_LEAST_MIB;
            boolean stays = idleNanos < IDLE_MOST_NANOS && hasRoom && !edited();
            if (stays && justEnded) Unchecked.quietly(() -> IdleCaches.writeForServer(compiler.repository(), startMs));
            else if (stays) prepare();
            // where the desk is not its own, a command has just taken it, or was killed before it asked
            if (!stays && (desk.close() || idleNanos > 2 * IDLE_MOST_NANOS))
                Runtime.getRuntime().halt(0);
        }
    }

    /** The next command may follow an edit, and later JVMs begin with what is written here. A failure costs speed. */
    private void prepare() {
        for (; rehearsed < REHEARSALS && !serves; rehearsed++) Unchecked.quietly(() -> compiler.rehearse(script));
        if (!serves) Unchecked.quietly(() -> IdleCaches.writeOne(compiler.repository(), startMs));
    }

    /** Whether the kit is another one than this JVM has. */
    private boolean edited() {
        Path lib = compiler.repository().root().resolve("lib");
        return !Files.exists(lib)
                || Leftovers.tree(lib).anyMatch(file -> file.toFile().lastModified() > startMs);
    }

    private static Map<String, String> lasting(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        all.keySet().removeIf(name -> PASSING.contains(name) || name.startsWith(FUNCTION));
        return all;
    }

    private static int run(Request request, CaseCompiler compiler) {
        System.setProperty(Ink.TERMINAL, request.terminal());
        try {
            ScriptStart.run(request.script(), request.arguments().toArray(String[]::new), compiler);
            return 0;
        } catch (CommandEnd e) {
            return e.exitCode();
        } catch (Throwable e) {
            e.printStackTrace();
            return BROKEN;
        } finally {
            Thread.currentThread().setContextClassLoader(WarmJvm.class.getClassLoader());
            Signals.handleAsUsual();
            SharedProcesses.endAll();
            Lifeline.get().close();
            CommandEnd.forget();
        }
    }
}
