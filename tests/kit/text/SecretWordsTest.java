package kit.text;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.cleanup.CommandEnd;
import kit.cli.FailureText;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Secrets in command lines. A bar separates the words. */
class SecretWordsTest {
    @BeforeEach
    @AfterEach
    void forgetSecrets() {
        CommandEnd.forget();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
        env|DB_PASS=%s|backup => DB_PASS
        backup|--password|%s => PASSWORD
        backup|--api-key=%s => API_KEY
        java|-Dstore.password=%s => STORE_PASSWORD
        backup|redis://me:%s@host => URL_PASSWORD
        backup|jdbc:postgresql://host/db?password=%s&ssl=true => URL_PASSWORD
        sh|-c|DB_PASS=%s backup; sync => DB_PASS
        sh|-c|cd x && backup --token '%s' >log => TOKEN
        --check|export DB_PASS="%s"; test -s index => DB_PASS
        --check=DB_PASS=%s test -s index => DB_PASS
        sh|-c|psql 'postgresql://me:%s@host' => URL_PASSWORD
        mysqldump|-u|root|-p%s => PASSWORD
        sh|-c|curl -u me:%s http://host => PASSWORD
        """)
    void anInlineSecretIsKnownAndItsCommandCanBeRepeated(String line, String variable) throws IOException {
        for (String secret : List.of("word", "Made-up.4")) {
            CommandEnd.forget();
            List<String> words = List.of(line.formatted(secret).split("\\|"));
            Secrets.keepArguments(words);
            assertThat(Secrets.mask("quoted " + secret), is("quoted ***"));
            String again = Secrets.mask(FailureText.again("printf %s\\|", 0, words));
            assertThat(again, again.replace("password", ""), not(containsString(secret)));
            String repeated = ChildProcess.output(ChildProcess.of("sh", "-c", again), Map.of(variable, secret));
            assertThat(again, repeated, is(line.formatted(secret) + "|"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server|--max-tokens|100000|--no-password|database",
                "login|--password-stdin|registry|--token-file|tokens.txt",
                "etcd|--initial-cluster-token|cluster-1|--key-file|server.key",
                "sh|-c|DB_PASS=$OTHER tool --password \"$DB_PASS\" key=k1234 SORT_KEY=name",
                "sh|-c|psql postgresql://me:$PGPASSWORD@host",
                "--s3-access-key|casebook"
            })
    void otherWordsAreNoSecrets(String line) {
        List<String> words = List.of(line.split("\\|"));
        assertThat(SecretWords.of(words).masked(), is(words));
    }

    @Test
    void aSavedOptionKeepsAWordThatIsAlsoAPassword() {
        List<String> words = List.of("--target", "postgres", "--at", "postgresql://postgres:postgres@host");
        Secrets.keepArguments(words);
        assertThat(
                SecretWords.of(words).masked(),
                contains("--target", "postgres", "--at", "postgresql://postgres:***@host"));
    }

    @Test
    void twoSecretsGetTwoVariables() {
        assertThat(
                FailureText.again("run", 0, List.of("--password=first-one", "--password=second-one")),
                is("run --password=\"${PASSWORD:?}\" --password=\"${PASSWORD_2:?}\""));
    }
}
