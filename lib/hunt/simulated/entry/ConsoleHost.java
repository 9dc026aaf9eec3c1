package hunt.simulated.entry;

import java.util.List;
import kit.Case;
import kit.Header;
import kit.Hold;
import kit.Result;
import kit.cli.CaseConsole;

/** Prints a simulated case that was started without the runner. */
record ConsoleHost(Header header, CaseConsole console) implements Case.Host {
    @Override
    public void stepBegins(String caseName, String title) {
        console.progress(title);
    }

    @Override
    public void stepEnded(Result.StepResult step, int evaluations) {
        console.stepDone(step, evaluations);
    }

    @Override
    public void holds(Result soFar, List<String> running, Hold hold) {
        console.holds(soFar, running, hold);
    }

    @Override
    public void violated(String summary) {
        console.violated(summary);
    }

    @Override
    public void noted(String text) {
        console.note(text);
    }

    @Override
    public void ended(Result result) {
        console.end(result);
    }
}
