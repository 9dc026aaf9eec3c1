package kit;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.IntSupplier;
import kit.cleanup.CommandEnd;
import kit.cleanup.Lifeline;
import kit.cleanup.SharedProcesses;
import kit.cli.CommandText;
import kit.cli.Commands;
import kit.cli.OptionsShown;
import kit.pause.Pauses;
import kit.program.ProgramsUnderTest;
import kit.text.MaskedFiles;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Turns a case's command line into a {@link CaseRun} and its result into an exit code. */
final class CommandLineStart {
    private CommandLineStart() {}

    /** With a host, whatever is wrong is thrown to it: the JVM is not this case's to end. */
    static void hosted(String[] args, Case.Body body, Case.Host host) {
        Options options = parse(host.header(), args);
        if (options.simulation().isPending()) simulate(Repository.find(), host.header(), options, Optional.of(host));
        else Case.run(options, host, body);
    }

    private static Result simulate(Repository repository, Header header, Options options, Optional<Case.Host> host) {
        var site = ServiceLoader.load(SimulationSite.class, SimulationSite.class.getClassLoader()).findFirst();
        Processors.watch();
        try {
            return site.orElseThrow().run(repository, header, options, host);
        } finally {
            Processors.leave();
        }
    }

    static Options parse(Header header, String[] args) {
        Options options = new Options();
        options.given(Unchecked.reword(CommandLine.ParameterException.class, () -> commandLine(options, header).parseArgs(args),
            e -> new UsageError(e.getMessage())), List.of("--seed", "--run-folder", "--retry-of", SimulationOptions.SIMULATIONS));
        options.validateSimulation();
        return options;
    }

    static void alone(Class<?> mainClass, String[] args, Case.Body body) {
        Options options = new Options();
        try {
            Repository repository = Repository.find();
            Header header = headerOf(repository, mainClass.getSimpleName());
            CommandLine cli = commandLine(options, header).setCommandName(CommandText.aCase(header.file(), header.isOwn()));
            cli.getCommandSpec().usageMessage().description(header.description());
            Runnable help = () -> OptionsShown.of(header).in(cli).usage(System.out);
            exit(Commands.execute(cli, args, System.err, help, parsed -> {
                options.given(parsed, List.of("--seed", "--run-folder"));
                options.validateSimulation();
                SqliteLibrary.properties(repository).forEach(System::setProperty);
                if (options.pauseOnFailure()) Pauses.requireTerminal();
                ProgramsUnderTest.prepare(TestedSystems.of(header).stream().toList(), options, repository);
                options.requireJudgedBy(header, repository);
                TestedSystems.of(header).flatMap(system -> system.announcement(options)).ifPresent(System.out::println);
                return withMaskedConsole(() -> options.simulation().isPending()
                    ? exitCode(options, simulate(repository, header, options, Optional.empty()))
                    : run(new CaseRun(repository, header, options, Optional.empty()), body, mainClass, args));
            }));
        } catch (UsageError | Header.Broken e) {
            System.err.println(e.getMessage());
            CommandEnd.with(Commands.USAGE);
        }
    }

    /** Also masks what the case itself prints. */
    private static int withMaskedConsole(IntSupplier work) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setOut(new PrintStream(MaskedFiles.console(out), true, out.charset()));
        System.setErr(new PrintStream(MaskedFiles.console(err), true, err.charset()));
        try {
            return work.getAsInt();
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    private static int run(CaseRun run, Case.Body body, Class<?> mainClass, String[] args) {
        try {
            return exitCode(run.options, run.run(body));
        } catch (Relaunch e) {
            List<String> again = new ArrayList<>(List.of(args));
            if (run.options.seed().isEmpty()) again.add("--seed=" + run.seed);
            if (run.options.runFolder().isEmpty()) again.add("--run-folder=" + run.workspace.caseFolder().getParent());
            return Relaunch.ofScript(mainClass, again);
        }
    }

    private static int exitCode(Options options, Result result) {
        int code = result.verdict().exitCode();
        Optional<String> untested = options.untestedProgram(result.conditions().usedOptions()).filter(_ -> code == 0);
        untested.ifPresent(System.err::println);
        return untested.isPresent() ? Commands.USAGE : code;
    }

    private static void exit(int code) {
        SharedProcesses.endAll();
        Lifeline.get().close();
        CommandEnd.with(code);
    }

    /** Finds the case's own file; that another file is broken is no reason not to run this one. */
    private static Header headerOf(Repository repository, String mainClass) {
        Optional<Header> script = ScriptFile.find().filter(file -> Header.names(file, mainClass)).map(Header::of);
        if (script.isPresent()) return script.get();
        List<Header> mine = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        repository.sources().forEach(file -> {
            try {
                Header header = Header.of(file);
                if (header.mainClass().equals(mainClass)) mine.add(header);
            } catch (Header.Broken e) {
                broken.add(e.getMessage());
            }
        });
        if (mine.size() > 1) mine.removeIf(header -> !repository.caseFiles().contains(header.file())); // its copies
        if (mine.size() == 1) return mine.getFirst();
        if (mine.isEmpty()) throw new UsageError("no file in cases/ has the line //MAIN " + mainClass + ScriptFile.staleJarHint()
            + (broken.isEmpty() ? "" : "; " + String.join("; ", broken)));
        throw new UsageError("//MAIN " + mainClass + " appears in several files: " + mine.stream().map(h -> h.file().getFileName().toString()).toList());
    }

    private static CommandLine commandLine(Options options, Header header) {
        CommandSpec line = CommandSpec.forAnnotatedObject(options);
        TestedSystems.of(header).ifPresent(system -> options.takeOwnOf(system, line));
        return new CommandLine(line);
    }
}
