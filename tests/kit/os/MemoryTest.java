package kit.os;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of a host with 8 GiB, a container has what its control group leaves it. */
class MemoryTest {
    private static final long MIB = 1 << 20;

    @TempDir
    Path root;

    private void file(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text + "\n");
    }

    private long left(String group) throws IOException {
        file("proc/meminfo", "MemTotal:       16777216 kB\nMemAvailable:    8388608 kB");
        file("proc/self/cgroup", group);
        return new Memory(root.resolve("proc"), root.resolve("cgroup")).leftMib();
    }

    @Test
    void withoutALimitItIsTheMachines() throws Exception {
        file("cgroup/memory.max", "max");
        file("cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
        assertThat(left("0::/"), is(8192L));
        assertThat(left("4:memory:/"), is(8192L));
        assertThat(new Memory(root.resolve("none"), root).leftMib(), is(Long.MAX_VALUE));
    }

    @Test
    void versionTwoLimitsByEachGroupAbove() throws Exception {
        file("cgroup/box/memory.max", "" + 450 * MIB);
        file("cgroup/box/memory.current", "" + 100 * MIB);
        file("cgroup/box/memory.stat", "anon 1\ninactive_file " + 30 * MIB);
        file("cgroup/box/inner/memory.max", "max");
        assertThat(left("0::/box/inner"), is(380L));
    }

    @Test
    void versionOneTooAlsoWhereThePathIsTheHosts() throws Exception {
        file("cgroup/memory/memory.limit_in_bytes", "" + 450 * MIB);
        file("cgroup/memory/memory.usage_in_bytes", "" + 100 * MIB);
        assertThat(left("5:cpu,cpuacct:/\n4:memory:/docker/0815"), is(350L));
    }
}
