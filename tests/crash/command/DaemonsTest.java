package crash.command;

import static crash.command.Trial.OLD_OR_NEW;
import static crash.command.Trial.SAFE_SAVE;
import static kit.Verdict.FAIL;
import static kit.Verdict.INCONCLUSIVE;
import static kit.Verdict.PASS;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import crash.record.Recorder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.Unchecked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The processes that run before a command, and those that it leaves behind. */
@Tag("long")
class DaemonsTest {
    private Trial trial;

    @BeforeEach
    void prepare(@TempDir Path temporary) {
        assumeTrue(Recorder.unavailable().isEmpty(), "this machine cannot trace");
        trial = new Trial(temporary);
    }

    private static String python(String code) {
        return "python3 -Sc \"from socket import *; " + code + "\"";
    }

    private String expectRefusal(String contact) {
        return trial.expect(INCONCLUSIVE, test -> test.check(OLD_OR_NEW).run("sh", "-c", contact + "; " + SAFE_SAVE));
    }

    @Test
    void aUnixSocketIsNotReached() throws IOException {
        Path path = trial.root.resolve("s");
        try (var daemon = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            daemon.bind(UnixDomainSocketAddress.of(path)).configureBlocking(false);
            String contact = python("socket(AF_UNIX).connect('" + path + "')");
            assertThat(expectRefusal(contact), containsString("--allow " + path));
            assertThat(daemon.accept(), is(nullValue()));
        }
    }

    @Test
    void anAbstractSocketIsADaemonOnlyWhileAnotherProcessHasIt() throws Exception {
        String name = "chr(0) + '" + trial.root + "'";
        String connect = "socket(AF_UNIX).connect(" + name + ")";
        trial.expect(PASS, test -> test.run("sh", "-c", python(connect) + "; " + SAFE_SAVE));
        String bind = "s = socket(AF_UNIX); s.bind(" + name + ")";
        Process daemon = new ProcessBuilder(
                        "sh", "-c", python(bind + "; s.listen(); print(flush=True); open(0).read()"))
                .start();
        try {
            assertThat(daemon.inputReader().readLine(), is(""));
            assertThat(expectRefusal(python(bind) + " || " + python(connect)), containsString("@" + trial.root));
        } finally {
            daemon.getOutputStream().close();
            daemon.waitFor();
        }
    }

    @Test
    void aPortIsReachedOnlyIfAllowed() throws IOException {
        try (var daemon = ServerSocketChannel.open()) {
            daemon.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            String port = String.valueOf(daemon.socket().getLocalPort());
            String contact = python("create_connection(('localhost', " + port + "))");
            assertThat(expectRefusal(contact), containsString("--allow " + port));
            assertThat(daemon.accept(), is(nullValue()));
            trial.expect(PASS, test -> test.allow(port).run("sh", "-c", contact + " && " + SAFE_SAVE));
            try (var client = daemon.accept()) {
                assertThat(client, is(notNullValue()));
            }
        }
    }

    @Test
    void anAllowedDaemonThatChangesTheFolderIsNoPass() throws Exception {
        try (var daemon = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread server = Thread.ofPlatform()
                    .start(() -> Unchecked.run(() -> {
                        try (var _ = daemon.accept()) {
                            trial.write("built", "");
                        }
                    }));
            String port = String.valueOf(daemon.getLocalPort());
            String command = python("create_connection(('127.0.0.1', " + port + ")).recv(1)") + "; " + SAFE_SAVE;
            assertThat(
                    trial.expect(INCONCLUSIVE, test -> test.allow(port).run("sh", "-c", command)),
                    containsString("changed the real " + trial.folder.resolve("built")));
            server.join();
        }
    }

    @Test
    void aFifoIsNotReached() {
        Path fifo = trial.root.resolve("requests");
        ChildProcess.output(List.of("mkfifo", fifo.toString()));
        assertThat(expectRefusal("echo save 1<>" + fifo), containsString("daemon at " + fifo));
    }

    @Test
    void theProcessOfAPidFileIsNotSignalled() throws Exception {
        Process daemon = new ProcessBuilder("sleep", "600").start();
        try {
            trial.write("pid", String.valueOf(daemon.pid()));
            assertThat(expectRefusal("kill $(cat pid)"), containsString("pid:" + daemon.pid()));
            assertThat(daemon.isAlive(), is(true));
        } finally {
            daemon.destroyForcibly().waitFor();
        }
    }

    @Test
    void aCommandMayUseItsOwnDaemons() {
        String sockets = python("import os; s = create_server(('127.0.0.1', 0)); create_connection(s.getsockname());"
                + " [(u := socket(AF_UNIX), u.bind(name), u.listen(), socket(AF_UNIX).connect(name))"
                + " for name in ('s', chr(0) + str(os.getpid()))]; os.remove('s')");
        trial.expect(PASS, test -> test.run("sh", "-ec", sockets + "; sleep 600 & kill $!; " + SAFE_SAVE));
    }

    @Test
    void aLateWriterIsWaitedFor() {
        trial.expect(
                FAIL,
                test -> test.check(OLD_OR_NEW).faults("kill").run("sh", "-c", "touch g; (sleep 3; echo new >f) &"));
    }

    @Test
    void aLateRecoveryIsWaitedFor() {
        trial.expect(
                PASS,
                test -> test.recover("(sleep 0.1; echo old >f) &")
                        .check(OLD_OR_NEW)
                        .faults("kill")
                        .states(1)
                        .run("rm", "f"));
    }

    @Test
    void anIdleHelperIsJustKilled() {
        String helper = python("create_server(('127.0.0.1', 0)).accept()");
        trial.expect(PASS, test -> test.run("sh", "-c", SAFE_SAVE + "; setsid " + helper + " &"));
    }

    @Test
    void aProcessThatMayStillWriteIsNoPass() {
        String helper = python("import signal; signal.alarm(600); signal.pause()");
        assertThat(
                trial.expect(INCONCLUSIVE, test -> test.run("sh", "-c", SAFE_SAVE + "; " + helper + " &")),
                containsString("at work, and it was killed"));
    }
}
