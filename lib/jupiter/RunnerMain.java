package jupiter;

import java.util.Optional;
import kit.cleanup.CommandEnd;
import kit.cli.Commands;
import kit.verdict.MissingLibrary;
import runner.commands.CasebookCommand;

/** The runner in a JVM of its own, with the class path of the tests. */
final class RunnerMain {
    private RunnerMain() {}

    static void main(String[] args) {
        try {
            CasebookCommand.main(args);
        } catch (RuntimeException | LinkageError e) {
            Optional<MissingLibrary> missing = MissingLibrary.of(e);
            if (missing.isEmpty()) throw e;
            System.err.println("ERROR " + missing.get().message());
            CommandEnd.with(Commands.SETUP_BROKEN);
        }
    }
}
