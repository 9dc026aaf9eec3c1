package crash.command;

import crash.command.Sandbox.Role;
import crash.record.FileWatch;
import crash.state.Violation;
import disk.Image;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiPredicate;
import kit.Unchecked;

/**
 * Runs the user's recovery and check on one state.
 *
 * @param guardsReads whether a read of the original folder is noticed, which is too slow for every state
 * @param reboots the power losses before the state, as far as the program can notice them
 */
record Checker(Settings settings, Sandboxes sandboxes, Duration timeout, boolean guardsReads, int reboots) {
    static final String CHECK_HOLDS = "check.holds";
    static final String RECOVERY_SUCCEEDS = "recovery.succeeds";

    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);
    private static final int SLOWDOWN_OF_A_HANG = 20;

    Checker(Settings settings, Sandboxes sandboxes) {
        this(settings, sandboxes, settings.checkTimeout.orElse(FIRST_TIMEOUT), true, 0);
    }

    /** Derives the timeout from the duration of a check that held, unless the user gave one. */
    Checker calibrated(Duration usual) {
        Duration derived = MIN_TIMEOUT.plus(usual.multipliedBy(SLOWDOWN_OF_A_HANG));
        return new Checker(settings, sandboxes, settings.checkTimeout.orElse(derived), false, 0);
    }

    Checker afterReboots(int count) {
        return new Checker(settings, sandboxes, timeout, guardsReads, count);
    }

    Optional<Violation> check(Image image, Printed printed) {
        return sandboxes.use(sandbox -> {
            sandbox.load(image, printed, reboots);
            return settings.recovery
                    .flatMap(line -> run(sandbox, Role.RECOVERY, line).violation(RECOVERY_SUCCEEDS, "recovery"))
                    .or(() -> runCheck(sandbox, printed));
        });
    }

    Optional<Violation> checkWithoutRecovery(Image image, Printed printed) {
        return sandboxes.use(sandbox -> {
            sandbox.load(image, printed, reboots);
            return runCheck(sandbox, printed);
        });
    }

    /** Whether the shell commands succeed without a look at {@code $PRINTED}, and so with any output. */
    boolean holdsWithAnyOutput(Image image) {
        return sandboxes.use(sandbox -> {
            sandbox.load(image, Printed.NOTHING, reboots);
            FileWatch printed = sandbox.watchPrinted();
            BiPredicate<Role, String> succeeds =
                    (role, line) -> sandbox.run(role, Sandbox.shell(line), timeout, guardsReads, printed)
                            .succeeded();
            return settings.recovery
                            .map(line -> succeeds.test(Role.RECOVERY, line))
                            .orElse(true)
                    && succeeds.test(Role.CHECK, settings.shellCheck.orElseThrow())
                    && !printed.wasUsed();
        });
    }

    private Optional<Violation> runCheck(Sandbox sandbox, Printed printed) {
        return settings.shellCheck
                .flatMap(line -> run(sandbox, Role.CHECK, line).violation(CHECK_HOLDS, "check"))
                .or(() -> settings.javaCheck.flatMap(check -> runInJava(sandbox, check, printed)));
    }

    private Exit run(Sandbox sandbox, Role role, String line) {
        return sandbox.run(role, Sandbox.shell(line), timeout, guardsReads);
    }

    /** This JVM is outside the mount, so an absolute link would lead it to the user's folder. */
    private Optional<Violation> runInJava(Sandbox sandbox, FolderCheck check, Printed printed) {
        Image recovered = Unchecked.get(() -> Image.readForcibly(sandbox.copy()));
        Image relocated = sandboxes.links().relocatable(recovered);
        if (relocated.hash() != recovered.hash()) sandbox.load(relocated, printed, reboots);
        return JavaCheck.run(check, sandbox.copy(), printed, timeout);
    }
}
