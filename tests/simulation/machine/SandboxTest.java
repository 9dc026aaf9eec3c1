package simulation.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import simulation.Programs;
import simulation.Simulation;

class SandboxTest {
    @TempDir
    private Path outer;

    @BeforeAll
    static void needsNamespaces() {
        Programs.assumeSupported();
    }

    private static SandboxSpec shell(String script) {
        return new SandboxSpec(List.of("sh", "-c", script));
    }

    private static String outputOf(SandboxSpec spec) {
        return Programs.simulate(Simulation.of(spec)).output();
    }

    @Test
    void theCommandInheritsNothing() {
        String script = "id -u; echo $$; umask; pwd; ulimit -c; cat /proc/self/personality; ls -m /proc/self/fd;"
                + " exec grep -E '^(SigIgn|SigBlk|CapEff)' /proc/self/status";
        assertThat(outputOf(shell(script)), is("""
            1000
            2
            0022
            /tmp/casebook-work
            0
            00040000
            0, 1, 2, 3
            CapEff:\t0000000000000000
            SigBlk:\t0000000000000000
            SigIgn:\t0000000000000000
            """));
        var environment = new SandboxSpec(List.of("env"))
                .variable("HOME", "/missing")
                .variable("PATH", "/usr/bin")
                .variable("odd.name", "it's $HOME");
        assertThat(outputOf(environment), is("""
            CASEBOOK_SIMULATED=1
            HOME=/missing
            LANG=C.UTF-8
            LOGNAME=casebook
            OPENSSL_ia32cap=~0x4000000000000000:~0x40000
            PATH=/usr/bin
            TZ=UTC
            USER=casebook
            odd.name=it's $HOME
            """));
    }

    @Test
    void aRunChangesNoOuterFileAndSeesNoEarlierRun() throws IOException {
        List<String> folders = List.of("plain", "over:lay,ed");
        for (String name : folders)
            Files.writeString(Files.createDirectory(outer.resolve(name)).resolve("file"), "old ");
        SandboxSpec spec = shell("for d in plain over* $WORK; do"
                        + " (printf new >>$d/file) 2>/dev/null; cat $d/file; echo .; done")
                .directory(outer)
                .variable("WORK", Sandbox.WORK.toString())
                .variable("HOME", outer.resolve("over:lay,ed").toString());
        for (int run = 0; run < 2; run++) assertThat(outputOf(spec), is("old .\nold new.\nnew.\n"));
        for (String name : folders) assertThat(Files.readString(outer.resolve(name + "/file")), is("old "));
    }

    @Test
    void theTemporaryFoldersAreFresh() {
        SandboxSpec spec = shell("echo /tmp/* /dev/shm/* /run/*").variable("HOME", "/missing");
        assertThat(outputOf(spec), is("/tmp/casebook-work /dev/shm/* /run/casebook\n"));
    }

    @Test
    void filesOutliveAKilledCommand() throws IOException {
        try (Sandbox sandbox = Sandbox.start(shell("echo kept >file; kill -9 $$"))) {
            assertThat(Programs.simulate(Simulation.in(sandbox)).outcome().exitCode(), is(137));
            assertThat(Files.readString(sandbox.outerPath(Sandbox.WORK.resolve("file"))), is("kept\n"));
        }
    }

    @Test
    void closingEndsASandboxThatNeverRan() {
        ProcessHandle init;
        try (Sandbox sandbox = Sandbox.start(shell("true"))) {
            init = ProcessHandle.of(sandbox.initPid()).orElseThrow();
        }
        assertThat(init.isAlive(), is(false));
    }

    @Test
    void missingNamespacesAreExplained() {
        var refusal = assertThrows(SandboxUnavailable.class, () -> Sandbox.start(shell("true"), "/bin/false"));
        assertThat(refusal.getMessage(), containsString("cannot start on this machine: unshare failed; "));
    }
}
