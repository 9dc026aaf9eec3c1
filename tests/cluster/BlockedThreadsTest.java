package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockedThreadsTest {
    private static final String SENDING = """
        goroutine 7 gp=0x32f5 m=nil [chan send, 1 minutes]:
        runtime.chansend1(0x0?, 0x0?)
        \t/usr/local/go/src/runtime/chan.go:161 +0x17 fp=0x32 sp=0x32 pc=0x48
        example.org/store/raft.(*Node).transfer(0x83fe, {0x1, 0x2})
        \t/src/raft/node.go:1001 +0x21 fp=0x32 sp=0x32 pc=0x48
        main.serve(...)
        \t/src/main.go:12

        """;

    @Test
    void blockedGoroutinesOfOneClusterAreCountedByTheirPlace(@TempDir Path folder) throws IOException {
        String dump = SENDING.replace("chan send", "select") + SENDING.repeat(3);
        Files.writeString(folder.resolve("c1-n2.stacks.txt"), dump);
        Files.writeString(folder.resolve("c12-n1.stacks.txt"), dump);
        assertThat(
                Stacks.blockedThreads(folder, "c1"),
                contains("n2: a goroutine is blocked on chan send, at raft.(*Node).transfer (node.go:1001)"
                        + " < main.serve (main.go:12); so are 2 more"));
    }

    @Test
    void aJavaThreadIsBlockedByALockButNotByACondition() {
        String parked = """
            "pool-1" #31 prio=5 waiting on condition
            \tat jdk.internal.misc.Unsafe.park(java.base@25/Native Method)
            \t- parking to wait for  <0x00000000e0> (a java.util.concurrent.locks.%s)
            \tat org.example.Log.append(Log.java:40)

            """;
        String dump = parked.formatted("AbstractQueuedSynchronizer$ConditionObject")
                + parked.formatted("ReentrantLock$NonfairSync") + """
                "worker" #32 prio=5 waiting for monitor entry
                \tat org.example.Table.put(Table.java:7)
                \t- waiting to lock <0x00000000e1> (a org.example.Table)
                """;
        assertThat(
                BlockedThreads.in(dump),
                contains(
                        "a Java thread is blocked on java.util.concurrent.locks.ReentrantLock$NonfairSync,"
                                + " at Log.append (Log.java:40)",
                        "a Java thread is blocked on org.example.Table, at Table.put (Table.java:7)"));
    }
}
