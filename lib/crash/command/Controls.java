package crash.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import crash.record.Event;
import crash.state.Run;
import crash.state.Violation;
import disk.Disk;
import disk.FileOp;
import disk.Image;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Inconclusive;
import kit.UsageError;

/** Tests the user's check itself, on states whose outcome is known. */
record Controls(Run<Printed> run) {
    private static final int REPEATS = 3;
    private static final int MAX_SINGLE_FILES = 10;

    private static final String GARBAGE = "damaged by Casebook\n";

    private Image first() {
        return run.recording().diskAt(0).visible();
    }

    private Disk last() {
        return run.recording().diskAt(run.recording().lastPosition());
    }

    /** Returns the time that the check takes after the command. */
    Duration requireHoldsWithoutCrash(Checker checker) {
        long start = System.nanoTime();
        Optional<Violation> after = checker.check(last().visible(), run.promises());
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        if (after.isPresent())
            throw new UsageError("the check must hold after the whole command, without any crash, but "
                    + after.get().counterexample());
        Optional<Violation> before = checker.check(first(), Printed.NOTHING);
        if (before.isPresent())
            throw new UsageError("the check must hold before the command, since a crash can undo all of it, but "
                    + before.get().counterexample()
                    + "\nRequire new data only once it was announced: ! grep -q saved \"$PRINTED\" || test -s FILE");
        return took;
    }

    /** Ends the search unless the check keeps failing on this state, and keeps holding without a crash. */
    void requireRepeatable(Checker checker, Image failing, Printed printed, Violation seen) {
        for (int i = 0; i < REPEATS; i++) {
            boolean controlFails = checker.afterReboots(0)
                    .check(last().visible(), run.promises())
                    .isPresent();
            if (controlFails || checker.check(failing, printed).isEmpty())
                throw new Inconclusive("the check is flaky: it both held and failed on the same files. It may depend on"
                        + " time, a port or a file outside the folder. Once, " + seen.counterexample());
        }
    }

    /**
     * Whether the check fails if the command's changes are lost, or its files are damaged. A recovery may repair any
     * damage, so the check is also tried without it.
     */
    boolean noticesDamage(Checker checker) {
        List<String> changed = last().visible().differences(first());
        return Stream.concat(damaged(last(), changed), Stream.of(first()))
                        .anyMatch(image -> fails(checker, image, run.promises()))
                || damaged(run.recording().diskAt(0), changed).anyMatch(image -> fails(checker, image, Printed.NOTHING))
                || noticesDamageOfTransientFiles(checker);
    }

    /** A check may look only at a file that the command deletes again. Each is damaged just before its deletion. */
    private boolean noticesDamageOfTransientFiles(Checker checker) {
        List<Event> events = run.recording().events();
        return IntStream.range(1, events.size())
                .filter(at -> events.get(at) instanceof Event.Call call && call.op() instanceof FileOp.Unlink)
                .limit(MAX_SINGLE_FILES)
                .anyMatch(at -> damaged(run.recording().diskAt(at - 1), List.of(((Event.Call) events.get(at)).path()))
                        .anyMatch(image -> fails(checker, image, Printed.upTo(run, at - 1))));
    }

    private static boolean fails(Checker checker, Image image, Printed printed) {
        return checker.check(image, printed).isPresent()
                || (checker.settings().recovery.isPresent()
                        && checker.checkWithoutRecovery(image, printed).isPresent());
    }

    /** All of the paths are damaged at once, and then single ones, since a check may compare them. */
    private static Stream<Image> damaged(Disk disk, List<String> paths) {
        List<String> present = paths.stream()
                .filter(path -> disk.visible().find(path).isPresent())
                .toList();
        return Stream.concat(
                        Stream.of(present),
                        present.stream().limit(MAX_SINGLE_FILES).map(List::of))
                .distinct()
                .flatMap(chosen -> damagedAtOnce(disk, chosen));
    }

    private static Stream<Image> damagedAtOnce(Disk disk, List<String> paths) {
        Disk overwritten = disk;
        Disk emptied = disk;
        Disk deleted = disk;
        for (String path : paths.reversed()) {
            long inode = disk.visible().inodeAt(path).orElseThrow();
            deleted = deleted.apply(new FileOp.Unlink(path));
            if (!disk.visible().inode(inode).isFile()) continue;
            overwritten = overwritten.apply(new FileOp.Write(inode, 0, GARBAGE.getBytes(UTF_8)));
            emptied = emptied.apply(new FileOp.Truncate(inode, 0));
        }
        return Stream.of(overwritten, deleted, emptied).map(Disk::visible);
    }

    /** A mapped file that fails the check with only some of the stores between two system calls. */
    Optional<String> dependsOnStoreOrder(Checker checker) {
        return MappedStores.partialStates(run.recording()).stream()
                .filter(state -> checker.check(state.image(), Printed.upTo(run, state.position()))
                        .isPresent())
                .map(MappedStores.Partial::path)
                .findFirst();
    }
}
