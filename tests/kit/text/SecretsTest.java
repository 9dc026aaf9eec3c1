package kit.text;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.util.List;
import java.util.Map;
import kit.Options;
import kit.UsageError;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SecretsTest {
    private static String mask(String text) { return Secrets.mask(text); }

    @Test void passwordsInUrls() {
        assertThat(mask("redis: redis://me:geheim@h:6379 (given)"), is("redis: redis://me:***@h:6379 (given)"));
        assertThat(mask("redis://:p@h redis://h:6379"), is("redis://:***@h redis://h:6379"));
        assertThat(mask("GET http://127.0.0.1:80/a@b -> 200"), is("GET http://127.0.0.1:80/a@b -> 200"));
    }

    @Test void aPasswordMayHaveASlashAndAPathAnAt() {
        assertThat(mask("redis://me:ge/heim@h:6379/7"), is("redis://me:***@h:6379/7"));
        assertThat(mask("{\"at\":\"http://h:80\",\"key\":\"x/y@z\"}"), containsString("x/y@z"));
    }

    /** Short ones, too, which are masked nowhere else. */
    @Test void parametersOfJdbcUrls() {
        for (String name : List.of("password", "sslpassword", "password2", "keyStorePassword", "clientCertificateKeyStorePassword",
            "keyPassword", "trustStorePassword", "trustCertificateKeyStorePassword", "secretKey", "TRUSTSTOREPASSWORD")) {
            String url = "jdbc:x://h:1/d?a=b&" + name + "=";
            assertThat(mask("at " + url + "abc&ssl=true, d"), is("at " + url + "***&ssl=true, d"));
            assertThat(Secrets.of(url + "ab%26c"), contains("ab%26c"));
        }
        String open = "jdbc:x://h/d?disconnectOnExpiredPasswords=true&allowPublicKeyRetrieval=true&user=me";
        assertThat(mask(open), is(open));
    }

    @Test void withAndWithoutEscapes() {
        Secrets.keep("key%26file");
        assertThat(Secrets.mask("key%26file and key&file"), is("*** and ***"));
        Secrets.keep("plain/text");
        assertThat(Secrets.mask("plain/text and plain%2Ftext"), is("*** and ***"));
    }

    @Test void whatTheCommandLineNames() {
        var options = new Options();
        new CommandLine(options).parseArgs("--at", "jdbc:postgresql://h/d?sslpassword=of-a-file",
            "--redis-url", "redis://me:of-redis@h");
        assertThat(options.secrets(), contains("of-a-file", "of-redis"));
        String told = new UsageError("--at jdbc:mariadb://h/d?keyPassword=abc: no").getMessage();
        assertThat(told, not(containsString("abc")));
    }

    @Test void optionsThatSayTheyAreSecret() {
        assertThat(mask("run --s3-secret-key abc --seed 1"), is("run --s3-secret-key *** --seed 1"));
        assertThat(mask("run --password=abc"), is("run --password=***"));
    }

    @Test void valuesOfTellingVariables() {
        Secrets.keepVariables(Map.of("RIMIO_S3_SECRET_ACCESS_KEY", "AKIAxyz", "MY_TOKEN", "ab", "HOME", "/srv/home"));
        assertThat(Secrets.mask("ab signed with AKIAxyz (QUtJQXh5eg) in /srv/home"), is("ab signed with *** (***) in /srv/home"));
    }

    @Test void valuesThatWereTold() {
        Secrets.keep("told-by-flag");
        assertThat(Secrets.mask("signed with told-by-flag"), is("signed with ***"));
    }
}
