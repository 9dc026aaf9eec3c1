package systems.s3;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import kit.Options;
import kit.UsageError;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What a command line asks of an S3 server, and cannot have. */
class ThisSystemTest {
    private static S3Bucket at(Map<String, String> environment, String... flags) {
        var options = new Options();
        new CommandLine(CommandLine.Model.CommandSpec.forAnnotatedObject(options)).parseArgs(flags);
        return JudgedServer.standing(options.withEnvironment(environment));
    }

    /** The names that AWS's own tools know (docs.aws.amazon.com/sdkref/latest/guide/environment-variables.html). */
    @Test
    void keysAndRegionComeByTheVariablesOfAws() {
        var login = Map.of(
                "AWS_ACCESS_KEY_ID",
                "id",
                "AWS_SECRET_ACCESS_KEY",
                "secret",
                "AWS_SESSION_TOKEN",
                "third",
                "AWS_DEFAULT_REGION",
                "eu-central-1");
        assertThat(
                at(login, "--at", "http://127.0.0.1:1"),
                is(new S3Bucket("http://127.0.0.1:1", "", "eu-central-1", "id", "secret", "third")));
        assertThat(
                "the token belongs to other keys",
                at(login, "--at", "http://127.0.0.1:1", "--s3-access-key", "a", "--s3-secret-key", "b")
                        .sessionToken(),
                is(""));
        var keyless = assertThrows(UsageError.class, () -> at(Map.of(), "--at", "http://127.0.0.1:1"));
        assertThat(keyless.getMessage(), containsString("aws configure export-credentials"));
    }

    @Test
    void noDefectIsPlantedBeforeAServerThatRunsAlready() {
        var options = new Options();
        new CommandLine(CommandLine.Model.CommandSpec.forAnnotatedObject(options))
                .parseArgs("--at", "http://127.0.0.1:1", "--defect", "heads-fail");
        assertThat(
                assertThrows(UsageError.class, () -> new ThisSystem().announcement(options))
                        .getMessage(),
                allOf(startsWith("--defect heads-fail: "), containsString("leave out --at")));
    }
}
