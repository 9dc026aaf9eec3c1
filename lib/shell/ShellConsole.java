package shell;

import java.io.PrintStream;
import java.util.Optional;
import kit.Case;
import kit.Header;
import kit.Result;
import kit.Result.Failure;
import kit.cli.Ink;

/** Tells the person at a shell what each check says, as it says it. */
record ShellConsole(Header header, PrintStream out, Ink ink) implements Case.Host {
    @Override public void noted(String text) { out.println(ink.dim("· " + text)); }

    @Override public void stepBegins(String caseName, String title) { out.println("step " + title); }

    @Override public void checked(String id, Optional<Failure> failure) {
        out.println((failure.isEmpty() ? ink.green("pass") : ink.red("FAIL")) + " " + id);
        failure.ifPresent(f -> out.println("  expected " + f.expected() + "\n  got      " + f.got()));
    }

    @Override public void ended(Result result) {
        String why = result.reason() == null ? "" : "  " + result.reason();
        out.println(ink.verdict(result.verdict()) + why);
    }

    @Override public boolean relaunches() { return true; }
}
