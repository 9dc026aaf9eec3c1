package kit.os;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Repository;
import kit.Skipped;
import kit.TextFile;
import org.junit.jupiter.api.Test;

/** The same questions to both systems: to a Mac by what its commands print, of which public pages tell, and to this machine. */
class OperatingSystemTest {
    private static final Path PERL = OperatingSystem.onPath("perl").orElse(null);

    private static Mac mac(String said) {
        return new Mac(line -> said);
    }

    /** https://github.com/r-lib/ps/issues/31, https://github.com/openclaw/openclaw/pull/51319, https://keith.github.io/xcode-man-pages/ps.1.html */
    @Test
    void aMacTellsTheStateOfAProcess() throws Exception {
        long self = ProcessHandle.current().pid();
        assertThat(mac("Ss  \n").state(self), is("S"));
        assertThat(mac("T+\n").state(self), is("T"));
        assertThat("nobody has collected it", mac("Z+\n").state(self), is(OperatingSystem.GONE));
        assertThat(mac("").state(Long.MAX_VALUE), is(OperatingSystem.GONE));
        assertThrows(IOException.class, () -> mac("").state(self));
    }

    /** The runner asks before each case, and the guard of files before each service. */
    @Test
    void onAMacTheFilesOfAProcessAreMissingAndSkipNoCase() {
        ProcessHandle self = ProcessHandle.current();
        assertThrows(IOException.class, () -> ProcessStat.in(mac("").folder(self.pid())));
        assertThat(mac("").cpuMs(self), greaterThan(0L));
    }

    /** https://github.com/dalance/procs/issues/143: the variables follow the command, with spaces in between. */
    @Test
    void aMacTellsWhoWasStartedWithAVariable() throws Exception {
        String said = "  501 /opt/homebrew/bin/redis-server *:6379 TAG=7.1 HOME=/Users/a\n"
                + " 4711 /bin/server HOME=/Users/a TAG=7.12\n"
                + "   88 java -jar a.jar HOME=/Users/a TAG=7.1\n";
        assertThat(mac(said).startedWith("TAG=7.1\0"), contains(501L, 88L));
    }

    /** https://github.com/astashov/vim-ruby-debugger/issues/24, https://github.com/testcontainers/testcontainers-java/issues/170 */
    @Test
    void aMacTellsOfSockets() throws Exception {
        String listening = "COMMAND     PID   USER   FD   TYPE             DEVICE SIZE/OFF NODE NAME\n"
                + "ruby      5173 sakamoto    9u  IPv6  0x6e71a70      0t0  TCP *:39767 (LISTEN)\n";
        assertThat(mac(listening).listening(5173), contains(39_767));
        String connected = """
            java    33486 valdis.rigdon  195u    IPv6 0x783d346a9536ce9b       0t0       TCP 192.168.99.1:54624->192.168.99.100:2376 (ESTABLISHED)
            java    33486 valdis.rigdon  196u    IPv6 0x783d346a9536be7b       0t0       TCP 192.168.99.1:54625->192.168.99.100:2376 (ESTABLISHED)
            """;
        assertThat(mac(connected).established("192.168.99.1:54624"), is(1));
        assertThat("of the other end", mac(connected).established("192.168.99.100:2376"), is(0));
    }

    /** https://osdata.com/programming/shell/lsof.html, https://super-unix.com/superuser/macos-ps-aux-status-column-meaning/ */
    @Test
    void aMacTellsWhatAProcessTakes() throws Exception {
        String open = """
            COMMAND     PID   USER   FD     TYPE     DEVICE  SIZE/OF     NODE NAME
            loginwind    24  admin  cwd      DIR       14,8     1564        2 /
            loginwind    24  admin  txt      REG       14,8   946736  1076582 /System/Library/CoreServices/loginwindow.app/Contents/MacOS/loginwindow
            loginwind    24  admin    0r     CHR        3,2      0t0 35264644 /dev/null
            loginwind    24  admin    1     PIPE  0x224f3f0    16384
            loginwind    24  admin    3u    unix  0x27766e8      0t0          ->0x224cdd0
            """;
        assertThat(mac(open).openFiles(24), is(3));
        assertThat(mac(" 20036\n").residentMib(16_071), is(19L));
        assertThrows(IOException.class, () -> mac("").residentMib(16_071));
    }

    /** https://sweepformac.com/guides/mac-vm-stat-command/ */
    @Test
    void aMacTellsItsFreeMemory() {
        assertThat(mac("""
            Mach Virtual Memory Statistics: (page size of 16384 bytes)
            Pages free:                              123456.
            Pages active:                            789012.
            Pages inactive:                          345678.
            Pages speculative:                        12345.
            Pages wired down:                        234567.
            """).availableMib(), is(7523L));
        assertThat(mac("").availableMib(), is(Long.MAX_VALUE));
    }

    /** https://github.com/norouter/norouter/issues/2 */
    @Test
    void anAddressThatAMacLacksIsNamedWithTheCommandThatGivesIt() throws Exception {
        var missing = InetAddress.getByName("192.0.2.1"); // of no machine
        assertThat(
                assertThrows(Skipped.class, () -> mac("").having(missing)).getMessage(),
                both(startsWith("192.0.2.1 is not an address of this machine"))
                        .and(endsWith("sudo ifconfig lo0 alias 192.0.2.1")));
        assertThat(
                mac("").commandFor("127.1.2.3"),
                is("for a in 127.1.{1..9}.{1..9}; do sudo ifconfig lo0 alias $a; done"));
        assertThat(mac("").having(InetAddress.getLoopbackAddress()), is(InetAddress.getLoopbackAddress()));
    }

    @Test
    void thisMachineTellsAsMuch() throws Exception {
        var here = OperatingSystem.here();
        long self = ProcessHandle.current().pid();
        Process sleeper = new ProcessBuilder("sleep", "60").start();
        try {
            assertThat(here.state(self), not(is(OperatingSystem.GONE)));
            assertThat(here.residentMib(self), greaterThan(10L));
            assertThat(here.openFiles(self), greaterThan(3));
            assertThat(here.startedWith("PATH="), hasItem(sleeper.pid()));
            assertThat(here.firstPortOfConnections(), greaterThan(1000));
        } finally {
            sleeper.destroyForcibly().waitFor();
        }
        assertThat(here.state(sleeper.pid()), is(OperatingSystem.GONE));
    }

    private static String said(List<String> before, String script) throws Exception {
        Process p = new ProcessBuilder(Stream.concat(before.stream(), Stream.of("sh", "-c", script))
                        .toList())
                .redirectErrorStream(true)
                .start();
        return new String(p.getInputStream().readAllBytes()).strip() + p.waitFor();
    }

    /** A Mac has neither setsid nor an env that sets signals back; both have Perl. */
    @Test
    void perlBeginsASessionAndHeedsInterrupts() throws Exception {
        assumeTrue(PERL != null, "there is no perl here");
        assertThat(
                said(List.of("sh", "-c", "trap '' INT; exec \"$@\"", "-"), "kill -INT $$; echo lives on"),
                is("lives on0"));
        List<String> heeding = new ArrayList<>(List.of("sh", "-c", "trap '' INT; exec \"$@\"", "-"));
        heeding.addAll(OperatingSystem.heedingBy(PERL.toString()));
        assertThat(said(heeding, "kill -INT $$; echo lives on"), is("130"));
        assertThat(
                said(OperatingSystem.sessionBy(PERL.toString()), "ps -o sid= -p $$ | grep -qx \" *$$\" && echo leads"),
                is("leads0"));
    }

    @Test
    void nobodyElseLooksAtTheSystem() throws Exception {
        Path lib = Repository.find().root().resolve("lib");
        Pattern look = Pattern.compile(
                "/proc\\b|/sys/fs|/bin/ps|lsof|ifconfig|vm_stat|\"(setsid|perl|ps|ss|netstat|sysctl)\"");
        List<String> looking = new ArrayList<>();
        try (var files = Files.walk(lib)) {
            for (Path file : files.filter(Repository::isSource).toList())
                if (look.matcher(TextFile.of(file)).find())
                    looking.add(lib.relativize(file).toString());
        }
        looking.removeIf(file -> file.startsWith("deploy/remote/")); // their scripts run on the hosts of nodes
        looking.remove("deploy/guard/Landlock.java"); // its system calls, which it makes through Perl, are Linux's own
        // these name the kernel's folders among those of a guarded program, and read nothing there
        looking.removeAll(List.of("deploy/guard/UserFolders.java", "crash/command/Surroundings.java"));
        looking.remove("trace/ThreadFiles.java"); // it resolves the paths that a traced program uses
        looking.removeIf(file -> file.startsWith("simulation/machine/")); // it builds the /proc of a simulation
        looking.remove("simulation/socket/NetworkFiles.java"); // and this its /proc/net
        assertThat(
                "ask kit.os.OperatingSystem",
                looking,
                containsInAnyOrder("kit/os/LinuxSockets.java", "kit/os/Mac.java", "kit/os/OperatingSystem.java"));
    }
}
