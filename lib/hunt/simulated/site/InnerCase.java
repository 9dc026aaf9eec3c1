package hunt.simulated.site;

import compile.MainClass;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import kit.Case;
import kit.Header;
import kit.Relaunch;
import kit.Result;
import kit.ScriptFile;
import kit.os.ClassPath;
import kit.text.Json;
import kit.text.Secrets;
import links.netns.SimulatedFabric;

/** The main class of the simulated JVM. Its arguments are the case's file, its classes and its command line. */
public record InnerCase(Header header) implements Case.Host {
    public static void main(String[] args) {
        System.setProperty(ScriptFile.PROPERTY, args[0]);
        var header = Header.of(Path.of(args[0]));
        Case.hostedBy(new InnerCase(header));
        Secrets.shareWith(CaseEvent.SECRET::send);
        run(header, Path.of(args[1]), Arrays.copyOfRange(args, 2, args.length));
        System.out.flush();
        Runtime.getRuntime().halt(0); // shared servers end with the sandbox
    }

    /** A private network needs no other JVM here. */
    private static void run(Header header, Path classes, String[] arguments) {
        var loader = ClassPath.loader(List.of(classes), InnerCase.class.getClassLoader());
        try {
            MainClass.call(loader.loadClass(header.mainClass()), arguments);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Relaunch) {
                SimulatedFabric.enter();
                run(header, classes, arguments);
            } else
                CaseEvent.BROKEN.send(
                        Objects.requireNonNullElse(e.getCause(), e).toString());
        }
    }

    @Override
    public boolean relaunches() {
        return true;
    }

    @Override
    public void stepBegins(String caseName, String title) {
        CaseEvent.STEP_BEGINS.send(title);
    }

    @Override
    public void stepEnded(Result.StepResult step, int evaluations) {
        CaseEvent.STEP_ENDED.send(Json.line(new CaseEvent.EndedStep(step, evaluations)));
    }

    @Override
    public void noted(String text) {
        CaseEvent.NOTE.send(text);
    }

    @Override
    public void prepares(String what) {
        CaseEvent.ANNOUNCEMENT.send(what);
    }

    @Override
    public void violated(String summary) {
        CaseEvent.VIOLATION.send(summary);
    }

    @Override
    public void deadlinePassed() {
        CaseEvent.DEADLINE_PASSED.send("");
    }

    /** The outer JVM reads the result's file. */
    @Override
    public void ended(Result result) {
        CaseEvent.ENDED.send(result.verdict() + " " + Json.line(result.checks()));
    }
}
