package kit;

import java.util.List;
import java.util.stream.Stream;
import kit.Result.StepResult;

/** What a case shows while it runs: one line per step, then every failed check with what was asked, expected and got. */
final class CaseConsole {
    private final Header header;
    private final Options options;
    private final long seed;
    private final Workspace workspace;
    private final boolean hosted;
    private final Ink ink = Ink.forStandardOutput();
    private Verdict told;

    CaseConsole(Header header, Options options, long seed, Workspace workspace, boolean hosted) {
        this.header = header;
        this.options = options;
        this.seed = seed;
        this.workspace = workspace;
        this.hosted = hosted;
    }

    void begin() {
        if (hosted) return;
        System.out.printf("=== Running %s === %s, seed %d%n", header.name(), options.target(header), seed);
        header.warning().ifPresent(System.out::println);
    }

    void note(String text) {
        if (!hosted) System.out.println("  " + ink.dim("· " + text));
    }

    void violated(String summary) {
        if (!hosted) System.out.println("  " + ink.red("violation") + " " + summary);
    }

    void stepDone(StepResult step, int evaluations) {
        if (hosted) return;
        String mark = step.verdict() == Verdict.PASS ? ink.green("✓") : ink.red("✗");
        System.out.printf("  %s %-58s %3d checks %6d ms%n", mark, step.title(), evaluations, step.durationMs());
    }

    /** The verdict, and where the servers are that stay. */
    void holds(Result soFar, List<String> running, Hold hold) {
        end(soFar);
        told = soFar.verdict();
        Stream.of(soFar.notes().stream(), running.stream()).flatMap(lines -> lines).forEach(line -> System.out.println("  " + line));
        System.out.println("The servers stay up. Press Enter or Ctrl-C to end them.");
        hold.untilEnter();
    }

    void end(Result result) {
        if (hosted) return;
        if (result.verdict() == told) {
            System.out.println("The servers have ended.");
            return;
        }
        String again = FailureText.again(Typed.aCase(header.file(), header.isOwn()), result.seed(), options.flagsGiven());
        FailureText.of(result, again, ink).forEach(System.out::println);
        options.unusedFlagsWarning(result.conditions().usedOptions()).ifPresent(System.out::println);
        String why = result.reason() == null || result.verdict() == Verdict.PASS ? "" : " " + result.reason();
        System.out.printf("[%s] %s%s  %s  %s%n", header.id(), ink.verdict(result.verdict()), why, result.effort(),
            Typed.path(workspace.caseFolder()));
    }
}
