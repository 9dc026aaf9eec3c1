package systems.products.chronik;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.ChildProcess.Said;
import kit.os.Namespaces;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import runner.UserFolder;

/** Runs a stub of Chronik on a machine of its own, whose device "outside" stands for the user's network. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class ChronikIsolationTest {
    private static final String MACHINE = """
        "$0" link set lo up
        "$0" link add outside type veth
        "$0" address add 192.0.2.1/24 dev outside
        "$0" link set outside up
        exec "$@"
        """;

    @TempDir
    private Path folder;

    private Said run(String flags) throws IOException {
        String ip = Namespaces.program("ip");
        Path stub = Files.writeString(folder.resolve("chronik"), """
            #!/bin/sh
            [ "$1" = version ] && echo Chronik && exit
            %s -brief address >>"${0%%/*}/devices"
            exit 1
            """.formatted(ip));
        assertThat(stub.toFile().setExecutable(true), is(true));
        ProcessBuilder runner = new UserFolder(folder).command("101 --target chronik --binary chronik " + flags);
        runner.command().addAll(0, List.of("unshare", "--map-root-user", "--net", "sh", "-ec", MACHINE, ip));
        return ChildProcess.run(runner);
    }

    @Test
    void nodesHaveNoDeviceThatLeadsOutside() throws IOException {
        String output = run("").text();
        assertThat(
                output,
                Files.readString(folder.resolve("devices")),
                allOf(containsString("127.0.0.1"), not(containsString("outside"))));
    }

    @Test
    void withoutANamespaceNoNodeStarts() throws IOException {
        Said said = run("--network proxies");
        assertThat(said.text(), containsString("Chronik listens on all interfaces"));
        assertThat(said.text(), said.exitCode(), is(3));
        assertThat(Files.exists(folder.resolve("devices")), is(false));
    }
}
