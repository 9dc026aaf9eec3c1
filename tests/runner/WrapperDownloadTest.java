package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.Port;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import kit.ChildProcess;
import kit.Digests;
import kit.Leftovers;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first start on a machine without Java, JBang and Maven. A local mirror serves a JDK that only echoes. */
class WrapperDownloadTest {
    private static final List<String> TOOLS = List.of(
            "bash", "grep", "gzip", "mkdir", "mv", "readlink", "rm", "sha256sum", "shasum", "sleep", "tar", "uname");
    private static final String JDK = "/jdk.tar.gz";
    private static final String JBANG = "/download/v0.132.1/jbang.tar";

    private final Map<String, byte[]> served = new ConcurrentHashMap<>();
    private final AtomicInteger downloadsToCut = new AtomicInteger();
    private final CountDownLatch wasCut = new CountDownLatch(1);
    private volatile boolean stallsWhenCut;
    private HttpServer mirror;
    private Path root;
    private Path home;

    @BeforeEach
    void startMirror(@TempDir Path temporary) throws IOException {
        root = temporary.toRealPath();
        home = Files.createDirectory(root.resolve("home"));
        WrapperCheckout checkout = WrapperCheckout.in(root);
        // no JDK of this machine is new enough
        checkout.write("jbang", Files.readString(root.resolve("jbang")).replace("jdk_major=25 ", "jdk_major=99 "));
        checkout.write("jdk-99/release", "JAVA_VERSION=\"99.0.1\"\n");
        for (String program : List.of("jdk-99/bin/java", "jdk-99/bin/javac")) {
            checkout.write(program, "#!/bin/sh\necho \"$@\"\n");
            assertThat(root.resolve(program).toFile().setExecutable(true), is(true));
        }
        checkout.write("jbang-1/bin/jbang.jar", "a jar");
        publish(JDK, "czf", "jdk-99", ".sha256.txt");
        publish(JBANG, "cf", "jbang-1", ".sha256");
        Files.createDirectory(root.resolve("tools"));
        for (String tool : TOOLS) install(tool);
        mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        mirror.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        mirror.createContext("/", this::serve);
        mirror.start();
    }

    @AfterEach
    void stopMirror() {
        mirror.stop(0);
        Leftovers.deleteTree(root.resolve("tools")); // JUnit would warn of each link in it
    }

    private boolean install(String tool) throws IOException {
        var program = OperatingSystem.onPath(tool);
        if (program.isPresent()) Files.createSymbolicLink(root.resolve("tools").resolve(tool), program.get());
        return program.isPresent();
    }

    private void publish(String path, String tarMode, String folder, String checksumSuffix) throws IOException {
        Path archive = root.resolve("archive");
        ChildProcess.output(List.of("tar", tarMode, archive.toString(), "-C", root.toString(), folder));
        byte[] bytes = Files.readAllBytes(archive);
        served.put(path, bytes);
        served.put(path + checksumSuffix, (Digests.sha256(bytes) + "  name").getBytes(StandardCharsets.UTF_8));
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        byte[] body = served.get(path);
        exchange.sendResponseHeaders(body == null ? 404 : 200, body == null ? -1 : body.length);
        boolean cuts = path.equals(JDK) && downloadsToCut.getAndDecrement() > 0;
        if (body != null) exchange.getResponseBody().write(body, 0, cuts ? body.length / 2 : body.length);
        exchange.getResponseBody().flush();
        if (cuts) wasCut.countDown();
        if (!cuts || !stallsWhenCut) exchange.close();
    }

    private ProcessBuilder wrapper(int retries) {
        String address = "http://me:hidden@127.0.0.1:" + mirror.getAddress().getPort();
        var builder = new ProcessBuilder("./jbang", "version").directory(root.toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "HOME", home.toString(),
                        "PATH", root.resolve("tools").toString(),
                        "CASEBOOK_JDK_URL", address + JDK,
                        "JBANG_DOWNLOAD_BASEURL", address,
                        "JBANG_DOWNLOAD_RETRY", String.valueOf(retries)));
        return builder;
    }

    private String startsJbang(int retries) throws IOException {
        return startsJbang(wrapper(retries));
    }

    private String startsJbang(ProcessBuilder wrapper) throws IOException {
        var said = ChildProcess.run(wrapper);
        assertThat(said.text(), endsWith("/jbang.jar dev.jbang.Main version\n"));
        assertThat(said.exitCode(), is(0));
        assertThat(leftovers(), is(empty()));
        return said.text();
    }

    private String fails() throws IOException {
        var said = ChildProcess.run(wrapper(0));
        assertThat(said.text(), said.exitCode(), is(3));
        assertThat(leftovers(), is(empty()));
        return said.text();
    }

    private List<Path> leftovers() {
        return Leftovers.tree(home)
                .filter(file -> file.getFileName().toString().startsWith(".casebook-download"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void bothAreDownloadedOnceAlsoIfTheConnectionBreaks(String client) throws IOException {
        assumeTrue(install(client), "no " + client + " on the PATH");
        downloadsToCut.set(1);
        String first = startsJbang(1);
        assertThat(first, stringContainsInOrder("Temurin", JDK, home + "/.jbang/cache/jdks/99", "again", JBANG));
        assertThat(first, not(containsString("hidden")));
        served.clear();
        assertThat(startsJbang(0), not(containsString("downloading")));
    }

    /** The mirror also answers as a proxy. Nothing listens at the address that the wrapper is given. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        curl | proxy = PROXY; -w "%{http_code}"
        curl | -x PROXY; include; -O; output-dir = nowhere; dump-header = -
        wget | http_proxy = PROXY; save_headers = on
        wget | HTTP-Proxy = PROXY; spider = on
        """)
    void theUsersProxyAppliesButNoSettingThatChangesTheDownload(String client, String settings) throws IOException {
        assumeTrue(install(client), "no " + client + " on the PATH");
        String proxy = "http://127.0.0.1:" + mirror.getAddress().getPort();
        Files.writeString(
                home.resolve("." + client + "rc"),
                settings.replace("PROXY", proxy).replace("; ", "\n"));
        try (Port unused = Port.free()) {
            ProcessBuilder wrapper = wrapper(0);
            wrapper.environment().put("CASEBOOK_JDK_URL", "http://" + unused.address() + JDK);
            wrapper.environment().put("JBANG_DOWNLOAD_BASEURL", "http://" + unused.address());
            startsJbang(wrapper);
        }
        Path boot = home.resolve(".cache/jbang-boot/0.132.1-all");
        assertThat(Files.readString(boot.resolve("cp")), is(boot + "/jbang.jar"));
        assertThat(Files.readString(boot.resolve("jbang.jar")), is("a jar"));
    }

    @Test
    void aCutDownloadInstallsNothing() throws IOException {
        install("curl");
        downloadsToCut.set(1);
        assertThat(fails(), stringContainsInOrder("cannot download", "Install a JDK 99"));
        startsJbang(0);
    }

    @Test
    void theNextStartRemovesAKilledDownload() throws IOException {
        install("curl");
        downloadsToCut.set(1);
        stallsWhenCut = true;
        Process killed = wrapper(0).start();
        Unchecked.await(wasCut::await);
        ProcessTable.withDescendants(killed.toHandle()).forEach(ProcessHandle::destroyForcibly);
        killed.onExit().join();
        assertThat(leftovers(), not(empty()));
        startsJbang(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {JDK + ".sha256.txt", JBANG + ".sha256"})
    void aWrongOrMissingChecksumIsRefused(String checksum) throws IOException {
        install("curl");
        byte[] right = served.put(checksum, "0".repeat(64).getBytes(StandardCharsets.UTF_8));
        assertThat(fails(), containsString("not the published one"));
        served.remove(checksum);
        assertThat(fails(), containsString("cannot download"));
        served.put(checksum, right);
        assertThat(startsJbang(0), containsString("downloading"));
    }

    @Test
    void offlineItNamesWhatToInstall() throws IOException {
        assertThat(fails(), stringContainsInOrder("without curl or wget", "Install a JDK 99"));
        install("curl");
        served.remove(JBANG + ".sha256");
        assertThat(fails(), containsString("Install jbang or mvn"));
    }
}
