package crash.command;

import static org.hamcrest.Matchers.empty;

import crash.record.Event;
import crash.record.Recorder;
import crash.record.RecordingFailure;
import crash.record.Trespass;
import crash.report.FindingFolder;
import crash.state.Plan;
import crash.state.Run;
import crash.state.Violation;
import disk.Disk;
import disk.FileOp;
import disk.Image;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kit.Case;
import kit.Inconclusive;
import kit.SetupError;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import kit.text.MaskedFiles;
import kit.text.Secrets;
import kit.verdict.KitFailure;

/** Records a command for a case, and then searches its crash states or lists its unsafe files. */
public record CommandRun(Case c, Settings settings) {
    private static final Duration MIN_COMMAND_TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_LISTED_LINES = 40;

    public void run(List<String> command) {
        if (command.isEmpty()) throw new UsageError("the command is empty");
        Secrets.keepArguments(command);
        inSandboxes(this::initialImage, sandboxes -> {
            Run<Printed> run = record(sandboxes, command);
            if (settings.hasCheck()) new CommandSearch(c, new Checker(settings, sandboxes), run, command).run();
            else listUnsafeFiles(run);
        });
    }

    /** Checks the state in a finding's folder. */
    public void replay(Path finding) {
        if (!settings.hasCheck()) throw new UsageError("a replay needs a check");
        Path printed = finding.resolve(Reproducers.PRINTED);
        if (!Files.isRegularFile(printed)) throw new UsageError(finding + " is not the folder of a command's finding");
        Supplier<Image> state =
                () -> Unchecked.get("cannot read " + finding, () -> Image.readForcibly(FindingFolder.state(finding)));
        inSandboxes(state, sandboxes -> {
            Checker checker = new Checker(settings, sandboxes).afterReboots(FindingFolder.reboots(finding));
            var violation = checker.check(sandboxes.initialImage(), Printed.read(printed));
            String check = violation.map(Violation::check).orElse(Checker.CHECK_HOLDS);
            c.check(check, violation.map(Violation::counterexample).stream().toList(), empty());
        });
    }

    private void inSandboxes(Supplier<Image> files, Consumer<Sandboxes> work) {
        settings.validate();
        Optional<String> unavailable = Recorder.unavailable();
        if (unavailable.isPresent()) throw new SetupError("cannot record a command: " + unavailable.get());
        try (var sandboxes = new Sandboxes(c, settings, new Links(settings.folder, files.get()))) {
            repeatAfterEachLink(sandboxes, work);
        } catch (RecordingFailure e) {
            throw switch (e.reason()) {
                case LIMIT -> new UsageError(e.getMessage());
                case PROTECTED_FOLDER ->
                    new UsageError(e.getMessage() + "\nUse a relative path, or pass it as an argument or variable.");
                case UNAVAILABLE, UNSUPPORTED -> new SetupError(e.getMessage());
                default -> new KitFailure("recorder", e);
            };
        }
    }

    /** Starts over whenever a program tries to change the target of a link, which is then part of the copy. */
    private void repeatAfterEachLink(Sandboxes sandboxes, Consumer<Sandboxes> work) {
        while (true) {
            try {
                work.accept(sandboxes);
                return;
            } catch (Trespass e) {
                if (e.kind == Trespass.Kind.DAEMON) throw daemonInUse(e.target);
                Links.Link link = sandboxes.links().leadingTo(Path.of(e.target)).orElseThrow(() -> readOnly(e.target));
                sandboxes.links().copy(link);
                c.announce("the link " + link.name() + " now leads to a copy of " + link.target());
            }
        }
    }

    private static Inconclusive daemonInUse(String address) {
        return new Inconclusive("the program was stopped before it reached the running daemon at " + address
                + ", which would work on the real files and cannot be recorded. Stop that daemon, and start it within"
                + " the command; if it changes none of your files, pass --allow " + CommandText.quoted(address));
    }

    private UsageError readOnly(String path) {
        return new UsageError("""
            the program tried to change %s, which is outside the copy of %s
            To test that file, choose a folder that contains it, and use its path there.
            To really change it, pass --allow with it or its folder.\
            """.formatted(path, settings.folder.path()));
    }

    private Run<Printed> record(Sandboxes sandboxes, List<String> command) {
        SourceFolder folder = settings.folder;
        Disk disk = Disk.of(sandboxes.initialImage(), settings.rules());
        Duration limit = Collections.max(List.of(MIN_COMMAND_TIMEOUT, settings.timeLimit));
        var blindSpots = new BlindSpots(c, settings, sandboxes.surroundings());
        Sandbox.Recorded recorded = sandboxes.use(sandbox -> {
            sandbox.load(disk.visible(), Printed.NOTHING, 0);
            return blindSpots.watchFolder(() -> sandbox.record(Sandbox.Role.COMMAND, command, disk, limit));
        });
        if (!recorded.exit().succeeded())
            throw new UsageError(
                    recorded.exit().describe("command") + "\nIt must exit with 0 within " + limit.toSeconds() + " s.");
        blindSpots.report(recorded);
        if (recorded.recording().events().stream().noneMatch(CommandRun::isChange))
            throw new Inconclusive("the command changed nothing in " + folder.path() + ". Its standard input is"
                    + " empty; for redirections and pipes, use sh -c 'COMMAND < IN > OUT'");
        return new Run<>(Plan.FIXED, Optional.empty(), recorded.recording(), recorded.printed(), List.of());
    }

    private Image initialImage() {
        SourceFolder folder = settings.folder;
        c.announce("recording in a copy of " + folder.path());
        Image image = folder.read();
        if (folder.contains(c.workspace().caseFolder()))
            image = folder.without(image, c.repository().runs());
        if (image.find(".git").filter(entry -> !entry.isFolder()).isEmpty()) return image;
        c.announce("the copy has no .git, which points to a repository elsewhere");
        return folder.without(image, folder.path().resolve(".git"));
    }

    private static boolean isChange(Event event) {
        return event instanceof Event.Call call
                && !(call.op() instanceof FileOp.Sync
                        || call.op() instanceof FileOp.SyncAll
                        || call.op() instanceof FileOp.Close);
    }

    private void listUnsafeFiles(Run<Printed> run) {
        List<String> lines = UnsafeFiles.of(run.recording());
        if (lines.isEmpty()) {
            c.announce("no file was replaced unsafely or left unsynced; without a check, no crash state was tried");
            c.check("files.are-saved-safely", lines, empty());
            return;
        }
        lines.stream().limit(MAX_LISTED_LINES).forEach(c::announce);
        Path all = c.workspace().file("unsafe-files.txt");
        Unchecked.run(() -> MaskedFiles.write(all, lines));
        if (lines.size() > MAX_LISTED_LINES) c.announce("and " + (lines.size() - MAX_LISTED_LINES) + " more in " + all);
        throw new Inconclusive("a crash may lose or damage the listed files; give a check to see whether it matters");
    }
}
