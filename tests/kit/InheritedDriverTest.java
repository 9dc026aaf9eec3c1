package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertThrows;

import driver.LogServer;
import driver.QueueServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.cli.TargetValidator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The kind of a Java driver follows from its class, and not from the words in its file. */
class InheritedDriverTest {
    @TempDir
    private Path folder;

    @Test
    void inheritsFromAnotherFile() throws IOException {
        Files.writeString(folder.resolve("Base.java"), "abstract class Base implements driver.LogServer {}");
        assertThat(kinds("//SOURCES Base.java\nabstract class Mine extends Base {}"), contains(LogServer.class));
    }

    @Test
    void ignoresComments() throws IOException {
        assertThat(
                kinds("package my; /* no LogServer */ abstract class Mine implements driver.QueueServer {}"),
                contains(QueueServer.class));
    }

    @Test
    void reportsAMissingBaseClass() {
        var error = assertThrows(UsageError.class, () -> kinds("class Mine extends Missing {}"));
        assertThat(error.getMessage(), containsString("Missing"));
    }

    private List<Class<?>> kinds(String source) throws IOException {
        Path file = Files.writeString(folder.resolve("Mine.java"), source);
        var options = new Options();
        new CommandLine(CommandLine.Model.CommandSpec.forAnnotatedObject(options)).parseArgs("--driver=" + file);
        return TestedSystems.all().stream()
                .filter(new TargetValidator(options, Repository.find())::knowsTarget)
                .flatMap(system -> system.driverKind().stream())
                .toList();
    }
}
