package kit.text;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.text.SecretCopies.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretCopiesTest {
    private static final String KNOWN = "known-to-the-copy";

    private final Path from;
    private final Path to;

    SecretCopiesTest(@TempDir Path folder) {
        from = folder.resolve("from");
        to = folder.resolve("to");
        Secrets.keep(KNOWN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server --max-tokens 100000 --password {secret:PASSWORD} --token-file ./token.txt",
                "server --password $PASSWORD --no-password --verbose",
                "List.of(\"--password\", password, \"--token=\" + token, \"--secret \"+node.secret())",
                "parser.add_argument('--password', default=None)",
                "url: redis://user:{secret:PASSWORD}@host?token=${TOKEN}",
                "if pem.startswith(\"-----BEGIN PRIVATE KEY-----\"): pass",
                "fetch(`http://host/list?token=` + token)",
                "psql --no-password mydatabase --initial-cluster-token cluster-{id}",
                "café\r\nwithout a last line end"
            })
    void aSourceWithoutSecretsKeepsEveryByte(String text) throws IOException {
        Files.writeString(from, text, StandardCharsets.ISO_8859_1);
        assertThat(SecretCopies.copySource(from, to), is(Outcome.UNCHANGED));
        assertThat(Files.mismatch(from, to), is(-1L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server --password %s --port 1",
                "[server, --password, %s]",
                "server --api-token='%s'",
                "List.of(\"--secret-key\", \"%s\")",
                "redis://user:%s@host",
                "X=$(server --token %s); echo",
                "\"jdbc:postgresql://host/db?password=%s&user=a\""
            })
    void aWrittenSecretIsReplaced(String form) throws IOException {
        Files.writeString(from, form.formatted("written-out"));
        SecretCopies.copySource(from, to);
        assertThat(Files.readString(to), is(form.formatted(SecretCopies.PLACEHOLDER)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void aKnownSecretIsReplacedInAnyEncoding(String encoding) throws IOException {
        Files.writeString(from, "é: " + KNOWN, Charset.forName(encoding));
        SecretCopies.copySource(from, to);
        assertThat(Files.readString(to), is("é: " + SecretCopies.PLACEHOLDER));
    }

    @Test
    void dataKeepsItsOffsetsAndBinaryDataItsBytes() throws IOException {
        String key = "-----BEGIN PRIVATE KEY-----\nabc\n-----END PRIVATE KEY-----";
        SecretCopies.copyData(Files.writeString(from, KNOWN + "," + key + ";"), to);
        assertThat(Files.readString(to), is("*".repeat(KNOWN.length()) + "," + "*".repeat(key.length()) + ";"));
        assertThat(SecretCopies.copyData(Files.writeString(from, "\0" + KNOWN), to), is(Outcome.LEFT_OUT));
        assertThat(SecretCopies.copyData(Files.writeString(from, "\0--password unknown"), to), is(Outcome.UNCHANGED));
        assertThat(Files.mismatch(from, to), is(-1L));
    }

    @Test
    void aWrittenSecretWithPunctuationIsMaskedInDataToo() throws IOException {
        SecretCopies.copyData(Files.writeString(from, "--password 'a b, c d' s3://key:ab/cd@host"), to);
        assertThat(Files.readString(to), is("--password '********' s3://key:*****@host"));
    }

    @Test
    void aPasswordInTheCommandOfANodeIsKnown() {
        Secrets.keepArguments(List.of("server", "--password", "an argument", "--no-password", "some-database"));
        assertThat(Secrets.mask("['an argument', 'some-database']"), is("['***', 'some-database']"));
    }

    @Test
    void aSettingAboutSecretsIsNone() {
        Secrets.keepVariables(Map.of("db_password", "of-a-node", "MAX_TOKENS", "123456", "SECRET_FILE", "some/file"));
        assertThat(Secrets.mask("of-a-node 123456 some/file"), is("*** 123456 some/file"));
    }
}
