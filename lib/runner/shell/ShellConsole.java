package runner.shell;

import java.io.PrintStream;
import java.util.Optional;
import java.util.function.Consumer;
import kit.Case;
import kit.Header;
import kit.Result;
import kit.Result.Failure;
import kit.cli.Ink;
import kit.pause.Terminal;

/** Tells the person at a shell what each check says, as it says it. */
final class ShellConsole implements Case.Host {
    private final Header header;
    private final PrintStream out;
    private final Ink ink;
    private volatile boolean hasPrompt;

    ShellConsole(Header header, PrintStream out, Ink ink) {
        this.header = header;
        this.out = out;
        this.ink = ink;
    }

    PrintStream out() { return out; }

    /** Notes that the prompt is open. A restart on a private network would now lose the typed lines. */
    void promptOpens() { hasPrompt = true; }

    @Override public Header header() { return header; }

    @Override public void noted(String text) { out.println(ink.dim("· " + text)); }

    @Override public void stepBegins(String caseName, String title) { out.println("step " + title); }

    @Override public void checked(String id, Optional<Failure> failure) { out.println(line(id, failure, ink)); }

    static String line(String id, Optional<Failure> failure, Ink ink) {
        return failure.map(f -> ink.red("FAIL") + " " + id + "\n  expected " + f.expected() + "\n  got      " + f.got())
            .orElse(ink.green("pass") + " " + id);
    }

    /** A pasted {@code c.pause()} has nothing left to do. */
    @Override public boolean lendTerminal(Consumer<Terminal> borrower) { return true; }

    @Override public void ended(Result result) {
        String why = result.reason() == null ? "" : "  " + result.reason();
        out.println(ink.verdict(result.verdict()) + why);
    }

    @Override public boolean relaunches() { return !hasPrompt; }
}
