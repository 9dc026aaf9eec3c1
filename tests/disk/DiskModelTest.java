package disk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DiskModelTest {
    private static final int SEQUENCES = Integer.getInteger("disk.sequences", 40);

    private static Disk ext4(String steps) {
        return Steps.apply(Steps.start(Rules.EXT4), steps);
    }

    private static List<Crash> sample(Disk disk, Random random) {
        return Stream.of(CrashKind.values())
                .flatMap(kind -> disk.crashes(kind, random, 4).stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        EXT4 | POWER_LOSS | create b,write a 0 1 n,fdatasync a | a=n1o8191
        EXT4 | METADATA | create b,write a 0 1 n,create c,fdatasync a | a=n1o8191 b=; a=n1o8191 b= c=
        EXT4 | POWER_LOSS | create b,write a 0 1 n,fsync a | a=n1o8191 b=
        EXT4 | POWER_LOSS | write a 0 8192 n,msync a 4096 1 | a=o4096n4096
        EXT4 | POWER_LOSS | create b,write b 0 1 n,syncfs / | a=o8192 b=n1
        EXT4 | POWER_LOSS | truncate a 1,fsync a,write a 1 5000 n,fsync / | a=o1_4095
        EXT4 | METADATA | truncate a 1,fsync a,write a 1 5 n | ''
        EXT4 | ZERO_FILLED | truncate a 1,fsync a,write a 1 5 n | a=o1_5
        EXT4 | POWER_LOSS | write a 8192 1 n,truncate a 8192,create b,fdatasync a | a=o8192
        EXT4 | WRITE_BACK | write a 8192 1 n,truncate a 8192,fdatasync a | a=o8192
        EXT4 | POWER_LOSS | punch a 100 8092,fsync / | a=o4096_4096
        EXT4 | POWER_LOSS | zero a 4096 8192,fsync / | a=o4096_8192
        EXT4 | METADATA | create b,write b 0 1 n,rename b a | a=n1; a=o8192 b=
        EXT4 | METADATA | truncate a 0,write a 0 1 n,close a | a=; a=n1
        EXT4 | POWER_LOSS | create b,allocate b 0 1,write b 0 1 n,rename b a,fsync / | a=_1
        EXT4 | POWER_LOSS | create b,write b 0 1 n,exchange b a,fsync / | a= b=o8192
        EXT4 | WRITE_BACK | write a 8192 1 m,write a 8193 1 n | a=o8192m1; a=o8192m1n1
        EXT4 | PARTIAL_WRITE | write a 8192 9000 n | a=o8192n4096; a=o8192n8192
        EXT4 | REORDERED_WRITE | write a 8192 5000 n | a=o8192_4096n904
        EXT4 | REORDERED_WRITE | write a 8192 5000 n,fdatasync a | ''
        EXT4 | REORDERED_WRITE | write a 0 8192 n | a=o4096n4096
        EXT4 | REORDERED_WRITE | create b,write a 0 1 n | a=n1o8191
        EXT4 | ZERO_FILLED | write a 8192 5000 n | a=o8192_5000; a=o8192n4096_904
        EXT4 | ZERO_FILLED | create b,write b 0 1 n,rename b a,fsync / | a=_1
        EXT4 | ZERO_FILLED | create b,write b 0 1 n,rename b a,fsync /,fsync a | ''
        EXT4 | TORN_PAGE | write a 0 1500 n | a=n1024o7168; a=n512o7680
        EXT4 | TORN_PAGE | write a 8192 1500 n | ''
        EXT4 | METADATA | write a 0 1 n,create b,create c,fsync a | a=n1o8191; a=n1o8191 b=
        EXT4 | METADATA | write a 8192 2 m,create b,write a 8192 1 n,fdatasync a | a=o8192n1m1
        EXT4 | METADATA | write a 0 1 n,create b,create c,fsync a,fsync b | a=n1o8191 b=
        EXT4 | METADATA | write a 0 1 n,create b,fsync a,fsync / | ''
        EXT4 | METADATA | write a 8192 1 m,create b,write a 8193 1 n,fdatasync a | ''
        EXT4 | WRITE_BACK | create b,write b 0 1 m,write a 0 1 n,unlink b,fsync a | a=n1o8191 b=m1
        EXT4 | POWER_LOSS | truncate a 1,fsync a,write a 4096 1 m,write a 0 9 n,msync a 0 9 | a=n1
        EXT4 | WRITE_BACK | truncate a 1,fsync a,write a 4096 1 m,write a 0 9 n,msync a 0 9 | a=n9_4087m1
        EXT4 | POWER_LOSS | truncate a 1,fsync a,write a 4096 1 m,write a 0 9 n,msync a 0 9,fsync a | a=n9_4087m1
        EXT4 | ZERO_FILLED | truncate a 1,fsync a,write a 4096 1 m,write a 0 9 n | a=n9_4088; a=o1_4095; a=o1_4096
        NO_AUTO_DA_ALLOC | METADATA | create b,write b 0 1 n,rename b a | a=; a=o8192 b=
        POSIX | POWER_LOSS | create b,write b 0 1 n,fsync b | a=o8192
        POSIX | METADATA | create b,create c | a=o8192 b=; a=o8192 b= c=; a=o8192 c=
        POSIX | REORDERED_WRITE | write a 8192 5000 n | a=o8192_4096n904
        """)
    void listsExactlyTheseStates(Rules rules, CrashKind kind, String steps, String expected) {
        Disk disk = Steps.apply(Steps.start(rules), steps);
        Set<String> states = new TreeSet<>();
        for (Crash crash : disk.crashes(kind, new Random(1), 100)) {
            Image image = disk.after(crash).visible();
            states.add(Steps.show(image));
            assertThat(Steps.show(image), disk.allows(image), is(true));
        }
        assertThat(String.join("; ", states), is(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        create b,create c | create c
        create b,write a 0 1 n,fsync a | write a 0 1 n
        write a 8192 1 n,create b,fsync a | close a
        write a 0 1 n,create b,fsync a,fsync b | write a 0 1 n
        write a 0 1 n,fdatasync a | close a
        create b,write a 8192 1 n | write a 8192 1 n
        write a 8192 10 n | write a 8192 5 n
        truncate a 0,write a 0 1 n | write a 0 1 n
        create b,write b 0 1 n,rename b a | truncate a 0
        create b,write b 0 1 n,fsync b,rename b a | truncate a 0,truncate a 1
        """)
    void refusesAnImpossibleState(String steps, String stepsToTheState) {
        assertThat(ext4(steps).allows(ext4(stepsToTheState).visible()), is(false));
    }

    @ParameterizedTest
    @EnumSource
    void listedAndRestoredCrashesAreAllowed(Rules rules) {
        var random = new Random(rules.ordinal());
        for (int i = 0; i < SEQUENCES; i++) {
            String steps = Steps.draw(random, 10);
            Disk disk = Steps.apply(Steps.start(rules), steps);
            for (Crash crash : sample(disk, random)) {
                String reason = steps + ": " + crash;
                assertThat(reason, disk.allows(disk.after(crash).visible()), is(true));
                List<Loss> losses = disk.losses(crash);
                Image restored = disk.after(disk.restore(crash, losses)).visible();
                assertThat(reason, restored.differences(disk.visible()), empty());
                if (losses.isEmpty()) continue;
                Loss loss = losses.get(random.nextInt(losses.size()));
                Crash milder = disk.restore(crash, List.of(loss));
                assertThat(reason + loss, disk.allows(disk.after(milder).visible()), is(true));
                assertThat(reason, disk.losses(milder), not(hasItem(loss)));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void noCrashChangesASyncedFile(Rules rules) {
        var random = new Random(rules.ordinal());
        for (int i = 0; i < SEQUENCES; i++) {
            String steps = Steps.draw(random, 12);
            Disk before = Steps.apply(Steps.start(rules), steps);
            assertThat(steps, before.apply(new FileOp.SyncAll()).unsyncedPaths(), empty());
            for (long inode : before.visible().paths().values()) {
                Disk disk = before.apply(new FileOp.Sync(inode, true));
                long synced = disk.visible().content(inode).hash();
                for (Crash crash : sample(disk, random))
                    assertThat(
                            steps + ": " + crash,
                            disk.after(crash).visible().content(inode).hash(),
                            is(synced));
            }
        }
    }

    @Test
    void aWriteReusesTheBlockOfAZeroedRangeButNotOfAHole() {
        Image uncommitted = ext4("write a 0 4096 n").visible();
        assertThat(ext4("zero a 0 8192,write a 0 4096 n").allows(uncommitted), is(true));
        assertThat(ext4("punch a 0 8192,write a 0 4096 n").allows(uncommitted), is(false));
    }

    @Test
    void anUnnamedFileKeepsItsUnsyncedDataUntilItIsLinked() {
        Disk disk = Disk.of(Image.EMPTY, Rules.EXT4)
                .apply(new FileOp.CreateUnnamed(1, 0600))
                .apply(new FileOp.Write(1, 0, new byte[] {'n'}));
        assertThat(disk.crashes(CrashKind.WRITE_BACK, new Random(1), 10), empty());
        disk = Steps.apply(disk.apply(new FileOp.Link("t", 1)), "fsync /").after(Crash.KILL);
        assertThat(disk.unsyncedPaths(), contains("t"));
        Image left = disk.after(Crash.POWER_LOSS).visible();
        assertThat(Damage.describe(disk.visible(), left).values(), contains("t has 0 bytes in place of 1"));
        assertThat(disk.crashes(CrashKind.WRITE_BACK, new Random(1), 10), hasSize(1));
    }

    @Test
    void aSampleFillsItsLimit() {
        Disk disk = ext4("write a 0 400000 m,fsync a,write a 0 400000 n");
        assertThat(Set.copyOf(disk.crashes(CrashKind.REORDERED_WRITE, new Random(1), 50)), hasSize(50));
    }
}
