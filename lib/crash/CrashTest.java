package crash;

import crash.command.CommandRun;
import crash.command.FolderCheck;
import crash.command.Settings;
import crash.command.SourceFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kit.Case;
import kit.UsageError;
import kit.text.Secrets;

/**
 * Runs a command in a copy of a folder, and a check in each state that a crash could leave
 * (docs/reference/crash-states.md).
 *
 * <pre>
 * CrashTest.of(c, repository).check("git fsck").run("git", "commit", "-am", "message");
 * </pre>
 */
public final class CrashTest {
    private final Case c;
    private final Settings settings;

    private CrashTest(Case c, Path folder) {
        this.c = c;
        settings = new Settings(new SourceFolder(folder));
    }

    /** The folder is only read, and all of it counts as synced. */
    public static CrashTest of(Case c, Path folder) {
        return new CrashTest(c, folder);
    }

    /** A shell command that must exit with 0. The file {@code $PRINTED} has the standard output before the crash. */
    public CrashTest check(String shellCommand) {
        requireNoCheck();
        Secrets.keepAssignments(shellCommand);
        settings.shellCheck = Optional.of(shellCommand);
        return this;
    }

    /** A check in this JVM. It must use the folder that it is given. */
    public CrashTest check(FolderCheck check) {
        requireNoCheck();
        settings.javaCheck = Optional.of(check);
        return this;
    }

    private void requireNoCheck() {
        if (settings.hasCheck()) throw new UsageError("a crash test has one check; combine them");
    }

    /** A shell command that repairs the folder before each check. It must exit with 0, and is crashed, too. */
    public CrashTest recover(String shellCommand) {
        Secrets.keepAssignments(shellCommand);
        settings.recovery = Optional.of(shellCommand);
        return this;
    }

    /** Some of {@code kill}, {@code power-loss} and {@code torn-write}. The default is all. */
    public CrashTest faults(String... names) {
        settings.faults = List.of(names);
        return this;
    }

    /** The default is {@code ext4}; {@code noauto_da_alloc} and {@code posix} are stricter. */
    public CrashTest disk(String name) {
        settings.disk = name;
        return this;
    }

    /** The default is a minute, and {@code --minutes} overrides it. A search that it cuts short cannot pass. */
    public CrashTest timeLimit(Duration limit) {
        settings.timeLimit = limit;
        return this;
    }

    /** The search may exceed its time limit by so much, as long as its pace promises to check all states by then. */
    public CrashTest overtime(Duration limit) {
        settings.overtime = limit;
        return this;
    }

    /** A sample of so many states is enough to pass. */
    public CrashTest states(int count) {
        settings.states = OptionalInt.of(count);
        return this;
    }

    /** A check or recovery that takes longer has failed. The default is 5 s plus 20 times its usual duration. */
    public CrashTest checkTimeout(Duration limit) {
        settings.checkTimeout = Optional.of(limit);
        return this;
    }

    /** Runs so many checks at once. They must share no port and no file outside the folder. */
    public CrashTest jobs(int count) {
        settings.jobs = count;
        return this;
    }

    /**
     * Lets the programs really change these paths outside the folder, and use the running daemons at these sockets or
     * TCP ports. No crash affects what they do there.
     */
    public CrashTest allow(String... pathsOrPorts) {
        List.of(pathsOrPorts).forEach(settings::allow);
        return this;
    }

    /** Continues after the first finding, as {@code --keep-going} does. */
    public CrashTest keepGoing() {
        settings.keepsGoing = true;
        return this;
    }

    /**
     * Records the command, and fails the case's {@code check.holds} or {@code recovery.succeeds} once for each cause.
     * Without a check, it lists the files that were replaced unsafely or left unsynced.
     */
    public void run(String... command) {
        c.options().log().searchTime().ifPresent(this::timeLimit);
        if (c.options().hunt().keepGoing()) keepGoing();
        new CommandRun(c, settings).run(List.of(command));
    }

    /** Runs only the recovery and the check, on a copy of the state in a finding's folder. */
    public void replay(Path finding) {
        new CommandRun(c, settings).replay(finding);
    }
}
