package runner.shell;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kit.ByHand;
import kit.Case;
import kit.Header;
import kit.Options;
import kit.Repository;
import kit.Result;
import kit.Running;
import kit.Skipped;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.UsageError;
import kit.cleanup.Lifeline;
import kit.cleanup.SharedProcesses;
import kit.cli.Ink;
import kit.cli.SystemNames;
import kit.cli.TargetValidator;
import kit.os.Namespaces;
import kit.pause.Terminal;
import kit.program.ProgramsUnderTest;

/**
 * {@code casebook shell}: a cluster and a JShell in this JVM that has the kit imported and the cluster bound. The
 * session is a case without a file, number 000: it has a log and a result, and leaves nothing behind.
 */
public final class Shell {
    private static final long LONGEST_SECONDS = TimeUnit.DAYS.toSeconds(7);

    private Shell() {}

    /** Opens a shell on a system and returns the exit code of its verdict when the person leaves. */
    public static int open(String name, Options options, PrintStream out) {
        TestedSystem system = system(name, options);
        var console = new ShellConsole(header(system.name()), out, Ink.forStandardOutput());
        if (!Namespaces.isInside()) out.println("Testing " + ProgramsUnderTest.names(List.of(system), options) + ".");
        Result result = Case.run(options, console, c -> converse(c, system.byHand().orElseThrow(), console));
        SharedProcesses.endAll();
        Lifeline.get().close();
        return result.verdict().exitCode();
    }

    private static void converse(Case c, ByHand byHand, ShellConsole console) throws Exception {
        ByHand.Built<?> cluster = start(c, byHand.starter());
        console.promptOpens();
        var bindings = new Bindings(c, List.of(cluster.value()), byHand.script());
        var session = new Session(bindings, Optional.of(new CaseSaver(c, cluster.source())));
        List<Running> servers = c.open(AutoCloseable.class).reversed().stream()
                .filter(Running.class::isInstance)
                .map(Running.class::cast)
                .toList();
        String greeting = bindings.greeting(servers)
                + "Lines of a case work here, and save FILE makes a case of them. /exit or Ctrl-D ends the servers.";
        Optional<Terminal> terminal = Terminal.ofCommand();
        if (terminal.isPresent()) session.run(greeting, terminal.get());
        else session.run(greeting, System.in, console.out());
    }

    private static ByHand.Built<?> start(Case c, ByHand.Starter starter) {
        try {
            return starter.start(c, true);
        } catch (Skipped e) {
            ByHand.Built<?> plain = starter.start(c, false);
            c.note("no network or disk faults: " + e.getMessage());
            return plain;
        }
    }

    /** Without a name, the one whose servers the driver starts. @throws UsageError that says what there is */
    private static TestedSystem system(String name, Options options) {
        List<TestedSystem> all = TestedSystems.all().stream().filter(s -> s.byHand().isPresent()).toList();
        var judged = new TargetValidator(options, Repository.find());
        Optional<TestedSystem> found = all.stream().filter(s -> name.isEmpty() ? options.driver().isPresent() && judged.knowsTarget(s) : s.name().equals(SystemNames.folder(name))).findFirst();
        if (found.isEmpty() && name.isEmpty() && options.driver().isPresent()) throw judged.unknownTarget(all);
        if (found.isEmpty()) throw new UsageError("shell " + name + ": choose from " + all.stream().map(TestedSystem::name).map(SystemNames::documented).collect(Collectors.joining(", ")));
        ProgramsUnderTest.prepare(List.of(found.get()), options, Repository.find());
        judged.requireReady(found.get());
        return found.get();
    }

    private static Header header(String system) {
        return Header.withoutSource(Path.of("000_shell.java"), "What a person tried by hand.", system, LONGEST_SECONDS);
    }
}
