package kit.cli;

import kit.Case;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kit.Header;
import kit.Hold;
import kit.Options;
import kit.Result;
import kit.Result.StepResult;
import kit.TestedSystems;
import kit.Verdict;
import kit.pause.Terminal;
import kit.program.ProgramsUnderTest;
import org.apache.commons.lang3.StringUtils;

/** What a case shows while it runs: one line per step, then every failed check with what was asked, expected and got. */
public final class CaseConsole implements Case.Host {
    private static final int REDRAW_MS = 500;
    private static final int COLUMNS = 79;

    private final Header header;
    private final Options options;
    private final long seed;
    private final Path folder;
    private final boolean hosted;
    private final Ink ink = Ink.forStandardOutput();
    private final StatusLine status = new StatusLine(System.out);
    private volatile String progress;
    private Verdict told;

    public CaseConsole(Header header, Options options, long seed, Path folder, boolean hosted) {
        this.header = header;
        this.options = options;
        this.seed = seed;
        this.folder = folder;
        this.hosted = hosted;
    }

    @Override
    public Header header() {
        return header;
    }

    public void begin() {
        if (hosted) return;
        System.out.printf("=== Running %s === %s, seed %d%n", header.name(), tested(), seed);
        header.warning().ifPresent(System.out::println);
    }

    private String tested() {
        return TestedSystems.of(header).map(system -> ProgramsUnderTest.names(List.of(system), options))
            .orElseGet(options::target);
    }

    @Override
    public void noted(String text) {
        if (!hosted) status.above(() -> System.out.println("  " + ink.dim("· " + text)));
    }

    @Override
    public void violated(String summary) {
        if (!hosted) status.above(() -> System.out.println("  " + ink.red("violation") + " " + summary));
    }

    /** Keeps the text in the last line of a terminal, until the step ends. */
    @Override
    public void stepBegins(String caseName, String text) {
        if (hosted || !ink.on()) return;
        boolean first = progress == null;
        progress = StringUtils.abbreviate("  " + text, COLUMNS);
        if (first) status.begin(REDRAW_MS, () -> progress);
    }

    @Override
    public void stepEnded(StepResult step, int evaluations) {
        if (hosted) return;
        status.end();
        progress = null;
        String mark = step.verdict() == Verdict.PASS ? ink.green("✓") : ink.red("✗");
        System.out.printf("  %s %-58s %3d checks %6d ms%n", mark, step.title(), evaluations, step.durationMs());
    }

    /** See {@link kit.pause.Pauses.TerminalLender}. */
    @Override
    public boolean lendTerminal(Consumer<Terminal> borrower) {
        Optional<Terminal> terminal = Terminal.ofCommand();
        status.end();
        progress = null;
        terminal.ifPresent(borrower);
        return terminal.isPresent();
    }

    /** The verdict, and where the servers are that stay. */
    @Override
    public void holds(Result soFar, List<String> running, Hold hold) {
        ended(soFar);
        told = soFar.verdict();
        Stream.of(soFar.notes().stream(), running.stream()).flatMap(lines -> lines).forEach(line -> System.out.println("  " + line));
        System.out.println("The servers stay up. Press Enter or Ctrl-C to end them.");
        hold.untilEnter();
    }

    @Override
    public void ended(Result result) {
        if (hosted) return;
        status.end();
        if (result.verdict() == told) {
            System.out.println("The servers have ended.");
            return;
        }
        String again = FailureText.again(CommandText.aCase(header.file(), header.isOwn()), result.seed(), options.flagsGiven());
        new LoneRun(header.file().toAbsolutePath(), again).write(folder);
        FailureText.of(result, again, ink).forEach(System.out::println);
        if (result.verdict() != Verdict.ERROR)
            options.unusedFlagsWarning(result.conditions().usedOptions()).ifPresent(System.out::println);
        String why = result.reason() == null || result.verdict() == Verdict.PASS ? "" : " " + result.reason();
        if (why.contains("\n")) { // such as a stack trace, which would hide the verdict
            System.out.print(why.strip().indent(4));
            why = FailureText.firstLine(why);
        }
        System.out.printf("[%s] %s%s  %s on %s  %s%n", header.id(), ink.verdict(result.verdict()), why, result.effort(),
            tested(), CommandText.path(folder));
    }
}
