package probe;

import java.io.IOException;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import kit.Case;
import kit.Leftovers;
import kit.Unchecked;
import kit.simulated.Simulator;
import probe.agent.SharedFiles;

/** The JVM back end. Each JVM that a node starts loads the agent, also behind a script. */
final class Agents implements Backend {
    private static final String OPTIONS = "JAVA_TOOL_OPTIONS";

    private final Path cache;
    private final Path folder;
    private final JvmClasses classes;
    private final ProbeFailures failures;
    private final Consumer<String> calls;
    private final ByteBuffer control;
    private final List<AgentSession> sessions = new ArrayList<>();
    private Optional<Breakpoint> breakpoint = Optional.empty();
    private List<String> followed = List.of();

    Agents(Case c, Path folder, JvmClasses classes, ProbeFailures failures, Consumer<String> calls) throws IOException {
        this.folder = folder;
        this.classes = classes;
        this.failures = failures;
        this.calls = calls;
        cache = c.repository().cache();
        new AgentJar(c.repository().root()).install(folder);
        URL kit = Agents.class.getProtectionDomain().getCodeSource().getLocation();
        Files.write(
                folder.resolve(SharedFiles.SETTINGS),
                List.of(
                        OwnCode.JVM_LIBRARIES.pattern(),
                        kit.toString(),
                        Files.createDirectories(classStore(c)).toString()));
        Files.createFile(folder.resolve(SharedFiles.WANTED));
        if (Simulator.isInside()) Files.createFile(folder.resolve(SharedFiles.FOLLOWED));
        Path controlFile = Files.write(folder.resolve(SharedFiles.CONTROL), new byte[SharedFiles.CONTROL_BYTES]);
        control = SharedFiles.map(controlFile.toFile(), SharedFiles.CONTROL_BYTES);
    }

    static Path classStore(Case c) {
        return c.workspace().file("instrumented-classes").toAbsolutePath();
    }

    void addTo(ProcessBuilder builder, boolean withSites) {
        // a JVM with an agent rejects the kit's class cache, and would then do without the JDK's, too
        builder.command(builder.command().stream()
                .filter(word -> !word.startsWith("-XX:SharedArchiveFile=" + cache))
                .toList());
        String option = "\"-javaagent:" + folder.resolve("agent.jar") + "=" + folder + "\"";
        builder.environment().merge(OPTIONS, option, (given, agent) -> given + " " + agent);
        if (withSites)
            builder.environment()
                    .put(
                            Simulator.JAVA_AGENT_VARIABLE,
                            folder.resolve("agent.jar").toString());
    }

    /** For a node whose JVMs have ended. */
    void endSessions() {
        poll();
        sessions.forEach(AgentSession::close);
        sessions.clear();
    }

    @Override
    public Set<FunctionTable> tables() {
        return sessions.stream().anyMatch(AgentSession::hasFunctions) ? Set.of(classes) : Set.of();
    }

    @Override
    public void watch(List<String> functions) {
        sessions.forEach(session -> functions.forEach(session::watch));
    }

    /** The agent reports a class before it reads the wanted names, so one side or the other arms each method. */
    @Override
    public void arm(Breakpoint current, String function) {
        if (breakpoint.isEmpty()) control.putInt(SharedFiles.CALLS_LEFT, current.call);
        breakpoint = Optional.of(current);
        useFiles(() -> {
            Files.writeString(folder.resolve(SharedFiles.WANTED), function + "\n", StandardOpenOption.APPEND);
            readEvents();
        });
        setArmed(List.of(function), SharedFiles.FOR_BREAKPOINT, true);
    }

    /** The JVMs tell the simulator of the entries of exactly these functions. */
    void reportEntries(List<String> functions) {
        useFiles(() -> {
            Files.write(folder.resolve(SharedFiles.FOLLOWED), functions);
            control.putInt(SharedFiles.FOLLOWED_GENERATION, control.getInt(SharedFiles.FOLLOWED_GENERATION) + 1);
            readEvents();
        });
        setArmed(followed, SharedFiles.FOR_SIMULATOR, false);
        followed = functions;
        setArmed(followed, SharedFiles.FOR_SIMULATOR, true);
    }

    private void setArmed(Collection<String> functions, int purpose, boolean armed) {
        sessions.forEach(session -> functions.forEach(function -> session.setArmed(function, purpose, armed)));
    }

    @Override
    public void poll() {
        useFiles(() -> {
            if (breakpoint.filter(Breakpoint::isReleased).isPresent()) release(breakpoint.orElseThrow());
            readEvents();
        });
        sessions.forEach(session -> session.reportCalls(calls));
    }

    private void useFiles(Unchecked.Action action) {
        try {
            Unchecked.run("cannot use the files of the JVM agent", action);
        } catch (RuntimeException e) {
            boolean isEnding = Thread.currentThread().isInterrupted() || !Files.isDirectory(folder);
            throw isEnding ? e : failures.report(e);
        }
    }

    private void readEvents() throws IOException {
        if (control.getInt(SharedFiles.HAS_JVM) == 0) return;
        for (Path file : Leftovers.entries(folder))
            if (file.toString().endsWith(SharedFiles.EVENTS)) sessions.add(new AgentSession(file, classes));
        for (AgentSession session : sessions)
            session.readEvents(control.getInt(SharedFiles.GENERATION))
                    .ifPresent(function -> breakpoint.ifPresent(it -> it.hitAt(function)));
    }

    private void release(Breakpoint ended) throws IOException {
        breakpoint = Optional.empty();
        control.putInt(SharedFiles.CALLS_LEFT, 0);
        Files.writeString(folder.resolve(SharedFiles.WANTED), "");
        readEvents();
        setArmed(ended.functions, SharedFiles.FOR_BREAKPOINT, false);
        control.putInt(SharedFiles.GENERATION, control.getInt(SharedFiles.GENERATION) + 1);
    }
}
