package disk.ext4;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;

import disk.Crash;
import disk.CrashKind;
import disk.Disk;
import disk.Image;
import disk.Rules;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the disk model with a real ext4, in both directions. {@code EXT4_SEQUENCES=N} adds so many random sequences
 * to each direction, from the seed {@code EXT4_SEED} on. Their states depend on the kernel's timing and version.
 */
@Tag("long")
class RealExt4Test {
    private static final int SEQUENCES = Integer.parseInt(System.getenv().getOrDefault("EXT4_SEQUENCES", "0"));
    private static final int FIRST_SEED = Integer.parseInt(System.getenv().getOrDefault("EXT4_SEED", "0"));
    private static final int SEQUENCE_STEPS = 12;
    private static final int PROGRAM_STEPS = 5;
    private static final int STATES_OF_A_KIND = 3;
    private static final int ATTEMPTS = 5;
    private static final List<Integer> STALLS_MILLIS = List.of(40, 200, 1000, 5000, 5000);
    private static final List<Integer> SHORT_STALLS_MILLIS = List.of(40, 400);
    private static final String REPLACEMENT = "create c, write c 0 5000 A, close c, rename c a";

    /** Programs, each with the folder after a power loss if the kernel has written nothing by itself. */
    private static final String DURABLE = """
        write b 0 9 A -> unchanged
        write b 0 9 A, syncfs -> b=A9+p4087
        write-mapped a 0 9 A, msync a 0 4096 -> a=A9+o8283
        write-mapped a 0 9 A, fsync a -> a=A9+o8283
        write-mapped a 0 9 A, msync a 8192 100 -> unchanged
        write a 0 9 A, write-sync a 8192 100 B -> a=o8192+B100
        write a 0 9 A, write-dsync a 8192 100 B -> a=o8192+B100
        write b 4096 4096 A, write-dsync b 8192 9 B -> b=p4096+_4096+B9
        write a 12288 9 A, write-dsync a 8192 200 B -> a=o8192+B100
        write a 12288 9 A, write-dsync a 8192 200 B, msync a 12288 9 -> a=o8192+B200+_3896+A9
        zero b 9 5000, fsync b -> b=p9+_5000
        write a 8292 10000 A, fsync d -> a=o8292+_3996
        create c, write c 0 9 A, write b 4096 9 B, fdatasync b -> b=p4096+B9 c=empty
        reserve a 0 9, create c, fdatasync a -> c=empty
        rename a c, fsync b -> unchanged
        rename a c, write b 0 9 A, fdatasync b -> b=A9+p4087
        rename a c, write-dsync b 0 9 A -> b=A9+p4087
        rename a c, write b 0 9 A, fsync b -> a=missing b=A9+p4087 c=o8292
        rename a c, write-sync b 0 9 A -> a=missing b=A9+p4087 c=o8292
        write b 4096 4096 A, truncate b 4096, rename a c, fdatasync b -> unchanged
        write b 0 4096 A, truncate b 12, fsync . -> b=A12
        create c, write c 0 4096 A, truncate c 12, fsync . -> c=_12
        truncate a 0, write a 0 9 A, fsync . -> a=empty
        truncate a 0, write a 0 9 A, close a, fsync . -> a=A9
        create c, write c 0 9 A, rename c a, fsync . -> a=A9
        create c, write c 0 9 A, rename c d/e, fsync . -> d/e=empty
        create c, write c 0 9 A, exchange c a, fsync . -> a=empty c=o8292
        create c, allocate c 0 9, write c 0 9 A, rename c a, fsync . -> a=_9
        """;

    /** These have no write-back that races with a commit, except where the model allows either winner. */
    private static final List<String> WITH_KERNEL_STEPS = List.of(
            "create c, write c 0 5000 A, stall 200, rename c a, fsync .",
            "write a 100 8000 A, create c, write-back a, write a 4000 200 B, fsync a",
            "write a 8292 10000 A, write-back a 16384 4096, commit, fdatasync a",
            "write b 4096 100 A, stall 40, start-write-back b, commit, syncfs",
            "truncate a 100, commit, reserve a 0 9000, write-direct a 4096 4096 A, commit",
            "write a 12288 9 A, write a 8192 9 B, create c, commit",
            "write b 0 9 A, commit, rename a c, fsync b",
            "zero-within a 4096 4644, commit, punch b 9 100, fsync b",
            "link a d/e, chmod a 600, commit, link-unnamed c, symlink s b, mkdir f, unlink a, touch b, fsync b");

    private static final List<String> PROGRAMS = List.of(
            REPLACEMENT + ", fsync .",
            "write a 3500 1200 A, unlink b",
            "write a 8292 9000 A",
            "write b 4096 9 A, rename a c, fdatasync b",
            "truncate b 0, write b 0 100 A, write b 100 5000 B");

    @TempDir
    private Path folder;

    @Test
    void syncsKeepTheSameOnBoth() throws IOException {
        try (var ext4 = new LoopExt4(folder, "")) {
            for (String line : DURABLE.lines().toList()) {
                String[] parts = line.split(" -> ");
                List<Step> program = Step.parse(parts[0]);
                Disk disk = Step.applyAll(program, LoopExt4.initialDisk(Rules.EXT4));
                assertThat(
                        "the model: " + line,
                        ImageText.of(disk.after(Crash.POWER_LOSS).visible()),
                        is(parts[1]));
                var witness = new Witness(program, Crash.POWER_LOSS, 0);
                String real = retry(() -> ImageText.of(witness.durable(ext4)), parts[1]::equals);
                assertThat("ext4: " + line, real, is(parts[1]));
            }
        }
    }

    /** Before Linux 7.1, a commit first writes the edges of a hole, unless the kernel has a backport of that change. */
    @Test
    void theEdgesOfAHoleAreUnsyncedData() throws IOException {
        String edgesLost = "a=o4096+_4096+o100";
        List<String> expected = isLinuxBefore("7.1") ? List.of(edgesLost, "a=o100+_8100+o92") : List.of(edgesLost);
        List<Step> program = Step.parse("punch a 100 8100, fsync .");
        Disk disk = Step.applyAll(program, LoopExt4.initialDisk(Rules.EXT4));
        assertThat("the model", ImageText.of(disk.after(Crash.POWER_LOSS).visible()), is(edgesLost));
        try (var ext4 = new LoopExt4(folder, "")) {
            var witness = new Witness(program, Crash.POWER_LOSS, 0);
            Image real = retry(() -> witness.durable(ext4), image -> expected.contains(ImageText.of(image)));
            assertThat("ext4", ImageText.of(real), is(in(expected)));
            assertThat("the model allows " + ImageText.of(real), disk.allows(real), is(true));
        }
    }

    @Test
    void theModelAllowsEachRealState() throws IOException {
        List<RealStates.Result> results = new ArrayList<>();
        try (var ext4 = new LoopExt4(folder, "")) {
            var real = new RealStates(ext4, Rules.EXT4);
            for (String steps : WITH_KERNEL_STEPS) {
                results.add(retry(
                        () -> real.compare(Step.parse(steps)),
                        result -> result.mismatches().isEmpty()));
                assertThat(steps, results.getLast().states(), greaterThan(1));
            }
            for (int seed = FIRST_SEED; seed < FIRST_SEED + SEQUENCES; seed++)
                results.add(real.compare(RandomSteps.draw(seed, RandomSteps.PROGRAM_AND_KERNEL, SEQUENCE_STEPS)));
        }
        System.out.println("real states: "
                + results.stream().mapToInt(RealStates.Result::states).sum());
        assertNone(results.stream()
                .flatMap(result -> result.mismatches().stream().limit(1))
                .toList());
    }

    @Test
    void ext4ProducesEachKindOfListedState() throws IOException {
        List<ModelStates.State> states = new ArrayList<>();
        try (var ext4 = new LoopExt4(folder, "")) {
            var fixed = new ModelStates(ext4, Rules.EXT4, STALLS_MILLIS);
            for (String program : PROGRAMS) states.addAll(fixed.produce(Step.parse(program), STATES_OF_A_KIND));
            var random = new ModelStates(ext4, Rules.EXT4, SHORT_STALLS_MILLIS);
            for (int seed = FIRST_SEED; seed < FIRST_SEED + SEQUENCES; seed++) {
                List<Step> program = RandomSteps.draw(seed, RandomSteps.PROGRAM, PROGRAM_STEPS);
                if (!ModelStates.leavesGapInLastBlock(program))
                    states.addAll(random.produce(program, STATES_OF_A_KIND));
            }
        }
        Map<CrashKind, Integer> produced = new EnumMap<>(CrashKind.class);
        for (var state : states) if (state.produced()) produced.merge(state.kind(), 1, Integer::sum);
        System.out.println("listed states: " + states.size() + ", produced by ext4: " + produced);
        assertNone(unproduced(states));
        assertThat(produced.keySet(), containsInAnyOrder(CrashKind.values()));
    }

    @Test
    void aModelThatPromisesTooMuchIsNoticed() throws IOException {
        List<Step> steps = Step.parse(REPLACEMENT + ", fsync .");
        try (var ext4 = new LoopExt4(folder, "noauto_da_alloc")) {
            var wrong = new RealStates(ext4, Rules.EXT4);
            assertThat(
                    retry(() -> wrong.compare(steps).mismatches(), found -> !found.isEmpty()),
                    hasItem(containsString("[a=empty]")));
            assertNone(
                    new RealStates(ext4, Rules.NO_AUTO_DA_ALLOC).compare(steps).mismatches());
        }
    }

    @Test
    void aModelThatLosesTooMuchIsNoticed() throws IOException {
        try (var ext4 = new LoopExt4(folder, "")) {
            var wrong = new ModelStates(ext4, Rules.NO_AUTO_DA_ALLOC, List.of(0));
            assertThat(
                    unproduced(wrong.produce(Step.parse(REPLACEMENT + ", fsync ."), 1)),
                    hasItem(containsString("[a=empty]")));
        }
    }

    /** A sync by any process of the machine also reaches this file system. An error of the model recurs each time. */
    private static <T> T retry(Supplier<T> attempt, Predicate<T> expected) {
        T result = attempt.get();
        for (int count = 1; count < ATTEMPTS && !expected.test(result); count++) result = attempt.get();
        return result;
    }

    private static boolean isLinuxBefore(String release) {
        String running = System.getProperty("os.version").split("[^0-9.]")[0];
        return Version.parse(running).compareTo(Version.parse(release)) < 0;
    }

    private static List<String> unproduced(List<ModelStates.State> states) {
        return states.stream()
                .filter(state -> !state.produced())
                .map(ModelStates.State::description)
                .toList();
    }

    private static void assertNone(List<String> mismatches) {
        assertThat("\n" + String.join("\n", mismatches), mismatches.size(), is(0));
    }
}
