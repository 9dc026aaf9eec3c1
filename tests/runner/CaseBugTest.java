package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whose fault an exception is once a server has served, and what its trace shows. */
@Tag("long")
class CaseBugTest {
    private SyntheticRepository repository;

    @BeforeEach
    void make() throws IOException {
        repository = new SyntheticRepository();
    }

    @AfterEach
    void delete() {
        repository.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ERROR | ((String) null).length();
        ERROR | Integer.parseInt("x");
        ERROR | throw new IllegalStateException("mine");
        ERROR | kit.text.Json.MAPPER.readTree("{");
        ERROR | throw new java.sql.SQLException("syntax", "42601");
        ERROR | new java.io.DataInputStream(java.io.InputStream.nullInputStream()).readInt();
        FAIL  | throw new java.sql.SQLException("shutting down", "57P01");
        FAIL  | throw new java.io.UncheckedIOException(new java.net.SocketException("Connection reset"));
        FAIL  | org.hamcrest.MatcherAssert.assertThat(1, is(2));
        FAIL  | new http.Reply("GET /", 404, null, new byte[0], 0).either(200, 409);
        """)
    void onlyAFailedRequestOrAssertionIsTheServers(String verdict, String statement) throws Exception {
        repository.with("001_throws", "", "c.served();\nc.step(\"s\", () -> { " + statement + " });");
        var ended = repository.run("001");
        assertThat(ended.output(), ended.verdicts().get("001_throws"), is(verdict));
        assertThat(ended.output(), containsString("at C001.lambda$check$0(001_throws.java:"));
    }

    @Test
    void anAnswerThatBreaksOffIsTheServers() throws Exception {
        repository.with("001_reads", "", """
            c.served();
            try (var server = new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
                Thread.ofPlatform().start(() -> kit.Unchecked.run(() -> {
                    try (var client = server.accept()) {
                        client.getInputStream().read(new byte[4096]);
                        client.getOutputStream().write("HTTP/1.1 200 OK\\nContent-Length: 9\\n\\nabc".getBytes());
                    }
                }));
                java.net.URI.create("http://127.0.0.1:" + server.getLocalPort()).toURL().openStream().readAllBytes();
            }
            """);
        var ended = repository.run("001");
        assertThat(ended.output(), containsString("FAIL 001/case.can-go-on"));
    }

    @Test
    void theTraceHasCallersAndCausesWithoutTheKitsFrames() throws Exception {
        repository.withClass("001_throws", "", """
            static void main(String[] args) { Case.run(args, C001::check); }
            static void check(Case c) { c.served(); c.step("s", () -> parse("x")); }
            static void parse(String text) {
                try { Integer.parseInt(text); } catch (RuntimeException e) { throw new RuntimeException("no", e); }
            }\
            """);
        String reason = repository.run("001").reasons().get("001_throws");
        assertThat(
                reason,
                stringContainsInOrder(
                        "RuntimeException: no",
                        "at C001.parse(",
                        "frames of Casebook",
                        "at C001.check(",
                        "Caused by: java.lang.NumberFormatException: For input string: \"x\""));
        assertThat(reason, not(containsString("kit.CaseRun")));
        assertThat(
                Files.readString(repository.caseFolder("001_throws").resolve("case.log")),
                containsString("kit.CaseRun"));
    }

    @Test
    void aNetworkFaultWithoutLinksSaysWhatToAdd() throws Exception {
        repository.with("001_cuts", "", """
            var deployment = deploy.Deployment.local(c);
            c.served();
            deployment.network().links();
            """);
        var ended = repository.run("001");
        assertThat(ended.verdicts().get("001_cuts"), is("ERROR"));
        assertThat(ended.output(), containsString("add .links() before .start()"));
    }
}
