package jupiter;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.logging.Handler;
import java.util.logging.Logger;
import kit.AssertionCheck;
import kit.Case;
import kit.ClientThreads;
import kit.Header;
import kit.Options;
import kit.Repository;
import kit.Result;
import kit.SetupError;
import kit.SharedJvmHost;
import kit.TestedSystems;
import kit.Workspace;
import kit.cleanup.SharedProcesses;
import kit.cli.TargetValidator;
import kit.text.Secrets;
import kit.verdict.MissingLibrary;
import org.apache.commons.lang3.ArrayUtils;
import runner.RunResult;
import runner.report.Reports;

/** One test method as a run of one case, with the usual reports. */
final class MethodRun implements SharedJvmHost {
    private static final int TIMEOUT_SECONDS = 900;
    /** A case takes the processes of another one in its JVM for its own leftovers, and a JVM holds only one run folder. */
    private static final Object ONE_AT_A_TIME = new Object();

    private final Repository repository = Repository.find();
    private final String test;
    private final Header header;
    private volatile Throwable thrown;

    /** The case counts as a file in the working directory, so relative paths in its commands start there. */
    MethodRun(String test, String system) {
        this.test = test;
        String name = test.replaceAll("(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|\\W", "_")
                .toLowerCase(Locale.ROOT);
        Path file = Path.of(name + ".java").toAbsolutePath();
        header = Header.withoutSource(file, test, TestedSystems.called(system).name(), TIMEOUT_SECONDS);
    }

    void execute(String[] words, Case.Body body) {
        try {
            synchronized (ONE_AT_A_TIME) {
                runAndReport(words, body);
            }
        } catch (LinkageError e) {
            throw explained(e);
        }
    }

    private SetupError explained(LinkageError e) {
        String message = MissingLibrary.messageOr(e, e + new OlderLibraries(repository).advice());
        return new SetupError(Secrets.mask(message), MaskedException.of(e));
    }

    private void runAndReport(String[] words, Case.Body body) {
        Path folder = Workspace.newRun(repository);
        Options options = Options.parse(header, ArrayUtils.add(Cases.withProperty(words), "--run-folder=" + folder));
        new TargetValidator(options, repository)
                .requireReady(TestedSystems.of(header).orElseThrow());
        Result result = run(options, body);
        String again = "mvn test -Dtest='" + test + "' -D" + Cases.PROPERTY + "=--seed=" + result.seed();
        new Reports().runEnded(RunResult.ofOneCase(folder, header, result, again));
        TestVerdict.report(result, again, folder, thrown);
    }

    /** A case sets the locale and redirects java.util.logging. Other tests get both back. */
    private Result run(Options options, Case.Body body) {
        Locale locale = Locale.getDefault();
        Logger root = Logger.getLogger("");
        List<Handler> handlers = List.of(root.getHandlers());
        try {
            Locale.setDefault(Locale.US);
            return Case.run(options, this, c -> runBody(c, body));
        } finally {
            SharedProcesses.endAll();
            Locale.setDefault(locale);
            List.of(root.getHandlers()).forEach(root::removeHandler);
            handlers.forEach(root::addHandler);
        }
    }

    private void runBody(Case c, Case.Body body) throws Exception {
        AssertionCheck.areUsedBy(c);
        AssertionCheck.asCheck(c, () -> {
            try {
                body.run(c);
            } catch (AssertionError | Exception e) {
                thrown = e;
                throw e;
            } catch (LinkageError e) {
                thrown = e;
                ClientThreads.reportMissingLibrary(e);
                throw explained(e);
            }
        });
    }

    @Override
    public Header header() {
        return header;
    }

    @Override
    public void prepares(String what) {
        System.out.println(what);
    }
}
