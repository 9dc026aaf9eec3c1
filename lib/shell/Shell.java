package shell;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import jdk.jshell.tool.JavaShellToolBuilder;
import kit.ByHand;
import kit.Case;
import kit.Header;
import kit.Options;
import kit.Repository;
import kit.Result;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.Unchecked;
import kit.UsageError;
import kit.cleanup.Lifeline;
import kit.cleanup.SharedProcesses;
import kit.cli.Ink;
import kit.cli.SystemNames;
import kit.cli.TargetValidator;
import kit.os.ClassPath;

/**
 * {@code run_all.java --shell NAME}: a cluster and a JShell in this JVM that has the kit imported and the cluster bound. The lines are
 * those of a case, and a check tells at once whether it holds. The session is a case without a file, number 000: it has a log and a
 * result, and leaves nothing behind.
 */
public final class Shell {
    private static final long LONGEST_SECONDS = TimeUnit.DAYS.toSeconds(7);
    private static final String IMPORTS = """
        import static kit.Digests.*;
        import static kit.SameBytes.sameBytes;
        import static org.hamcrest.Matchers.*;
        import cluster.*;
        import fault.*;
        import history.*;
        import http.*;
        import java.time.*;
        import kit.*;
        var c = shell.Shell.c();
        """;
    private static Case live;

    private Shell() {}

    /** The case of this session, for its start-up script. */
    public static Case c() { return live; }

    /** Opens a shell on a system and returns the exit code of its verdict when the person leaves. */
    public static int open(String name, Options options, PrintStream out) {
        TestedSystem system = system(name, options);
        ByHand byHand = system.byHand().orElseThrow();
        var console = new ShellConsole(header(system.name()), out, Ink.forStandardOutput());
        Result result = Case.run(options, console, c -> {
            live = c;
            out.println(byHand.start(c));
            out.println("log " + c.workspace().file("case.log"));
            converse(byHand.script(), c.workspace().privateFile("startup.jsh"), out);
        });
        SharedProcesses.endAll();
        Lifeline.get().close();
        return result.verdict().exitCode();
    }

    /** Without a name, the one whose servers the driver starts. @throws UsageError that says what there is */
    private static TestedSystem system(String name, Options options) {
        List<TestedSystem> all = TestedSystems.all().stream().filter(s -> s.byHand().isPresent()).toList();
        var judged = new TargetValidator(options, Repository.find());
        Optional<TestedSystem> found = all.stream().filter(s -> name.isEmpty() ? options.driver().isPresent() && judged.knowsTarget(s) : s.name().equals(SystemNames.folder(name))).findFirst();
        if (found.isEmpty() && name.isEmpty() && options.driver().isPresent()) throw judged.unknownTarget(all);
        if (found.isEmpty()) throw new UsageError("shell " + name + ": choose from " + all.stream().map(TestedSystem::name).map(SystemNames::documented).collect(Collectors.joining(", ")));
        judged.requireReady(found.get());
        return found.get();
    }

    private static Header header(String system) {
        var lines = List.of("//DESCRIPTION What a person tried by hand.", "//MAIN Shell", "//DEPS ../lib/Casebook.java", "//SYSTEM " + system, "//TIMEOUT " + LONGEST_SECONDS);
        return Header.parse(Path.of("000_shell.java"), lines);
    }

    /** Runs in this JVM, so that the lines see its objects; returns at {@code /exit} or the end of the input. */
    private static void converse(String script, Path startup, PrintStream out) throws Exception {
        Unchecked.run(() -> Files.writeString(startup, IMPORTS + script));
        var tool = JavaShellToolBuilder.builder().out(out).persistence(new HashMap<>()); // else each start and each setting is a remark of java.util.prefs
        boolean typed = System.console() != null && System.console().isTerminal();
        if (!typed) tool.in(System.in, null).interactiveTerminal(false);
        tool.start("--execution", SnippetExecution.NAME, "--class-path", ClassPath.OWN,
            "--startup", "DEFAULT", "--startup", startup.toString(), "--feedback", "concise");
    }
}
