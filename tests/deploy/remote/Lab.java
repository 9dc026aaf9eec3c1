package deploy.remote;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.Wait;
import cluster.Wait.Seen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.ChildProcess.Said;
import kit.Repository;
import kit.Unchecked;
import org.hamcrest.Matcher;
import runner.SyntheticRepository;

/** Three hosts by lab.sh, and runs of the case in faults.txt beside them. All its processes end with it. */
final class Lab implements AutoCloseable {
    private static final Path ROOT = Repository.find().root();
    private static final Path FILES = ROOT.resolve("tests/deploy/remote");
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private final Path folder;
    private final Process lab;

    Lab(Path folder, String... programs) throws IOException {
        this.folder = folder;
        String needs = "PATH=$PATH:/usr/sbin; for p in sshd ssh ss etcd " + String.join(" ", programs)
                + "; do type $p || exit; done; unshare -nmpf --mount-proc nft add table inet tried";
        Said fit = ChildProcess.run(new ProcessBuilder("sh", "-c", needs));
        assumeTrue(
                fit.exitCode() == 0,
                "a lab needs root and its programs: "
                        + fit.text().lines().toList().getLast());
        Files.copy(FILES.resolve("faults.txt"), folder.resolve("299_faults.java"));
        Files.copy(FILES.resolve("EtcdByJson.java"), folder.resolve("EtcdByJson.java"));
        lab = new ProcessBuilder("sh", FILES + "/lab.sh", "" + folder, "3")
                .redirectErrorStream(true)
                .start();
        assertThat(lab.inputReader().readLine(), is("ready"));
    }

    /** Runs a script in the lab's folder and namespaces, and returns its output. */
    String sh(String script) throws IOException {
        String first = "" + lab.children().findFirst().orElseThrow().pid();
        var builder = new ProcessBuilder(
                "nsenter",
                "-n",
                "-m",
                "-p",
                "-t",
                first,
                "sh",
                "-c",
                "PATH=$PATH:/usr/sbin; cd \"$CASEBOOK_FOLDER\"; [ -e env ] && . ./env; " + script);
        builder.environment()
                .putAll(Map.of(
                        "CASEBOOK_HOME",
                        "" + ROOT,
                        "CASEBOOK_FOLDER",
                        "" + folder,
                        "CASEBOOK_SSH",
                        "ssh -F " + folder + "/config",
                        "FILES",
                        "" + FILES));
        return ChildProcess.run(builder).text().strip();
    }

    private String line(String below, String flags) {
        List<String> options = List.of("-Djava.io.tmpdir=" + folder);
        return Host.script(SyntheticRepository.line(
                        options,
                        "runner.RunAllProcess",
                        "299_faults.java",
                        "--driver",
                        "" + folder.resolve(below).resolve("EtcdByJson.java")))
                + " " + flags;
    }

    /** Runs the case of service.txt. */
    String runService(String flags) throws IOException {
        Files.copy(FILES.resolve("service.txt"), folder.resolve("899_service.java"));
        Files.copy(ROOT.resolve("tests/fault/kinds/journal.py"), folder.resolve("journal.py"));
        return sh(Host.script(SyntheticRepository.line(
                        List.of("-Djava.io.tmpdir=" + folder), "runner.RunAllProcess", "899_service.java"))
                + " --faults kill,stop,pause,cut --rounds 1 --no-corpus " + flags);
    }

    String run(String flags) throws IOException {
        return run("", flags);
    }

    /** A run with the driver in a folder below, so that it ignores the file "hold". */
    String run(String below, String flags) throws IOException {
        return sh(line(below, flags));
    }

    /** Begins a run that writes to the file "out", and returns while node 1 is cut off and node 2 is paused. */
    void hold(String flags) throws IOException {
        sh("rm -f broken; touch hold; setsid " + line("", flags) + " > out 2>&1 & echo $! > run");
        await("ls broken || cat out", anyOf(is("broken"), containsString("report.html")), LIMIT);
        assertThat(sh("ls broken || cat out"), is("broken"));
    }

    /** SIGKILL for the run of {@link #hold}, with its workers and their connections. */
    void killRun() throws IOException {
        assertThat(sh("kill -9 -$(cat run)"), is(""));
    }

    void await(String script, Matcher<String> wanted, Duration limit) {
        Wait.until(script + " " + wanted, limit, Duration.ofSeconds(1), () -> {}, () -> {
            String said = sh(script);
            return Seen.when(wanted.matches(said), said);
        });
    }

    @Override
    public void close() throws IOException {
        sh("[ -e env ] && podman unpause --all"); // no signal ends a frozen process
        lab.getOutputStream().close();
        Unchecked.run(lab::waitFor);
    }
}
