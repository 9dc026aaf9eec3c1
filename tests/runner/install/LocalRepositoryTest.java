package runner.install;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import kit.SetupError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalRepositoryTest {
    @TempDir
    private Path home;

    private Path find(String settings, Map<String, String> environment) throws IOException {
        Files.writeString(
                Files.createDirectories(home.resolve(".m2")).resolve("settings.xml"),
                "<settings xmlns='http://maven.apache.org/SETTINGS/1.2.0'>" + settings + "</settings>");
        var properties = new Properties();
        properties.putAll(Map.of("user.home", home.toString(), "user.name", "ann"));
        return new LocalRepository(environment, properties).find();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        <!-- <localRepository>/a</localRepository> -->, .m2/repository
        <!-- <localRepository>/a</localRepository> --><localRepository>/b</localRepository>, /b
        <localRepository> <!-- fast disk --> /b </localRepository>, /b
        <localRepository> </localRepository>, .m2/repository
        <localRepository><![CDATA[/r&d]]></localRepository>, /r&d
        <localRepository>/r&amp;d</localRepository>, /r&d
        <localRepository>${user.home}/jars</localRepository>, jars
        <localRepository>${env.DISK}/${user.name}</localRepository>, /disk$1/ann
        <profiles><profile><properties><localRepository>/a</localRepository></properties></profile></profiles>, .m2/repository
        <mirrors>&nbsp;</mirrors>, .m2/repository
        """)
    void theSettingsAreReadAsMavenReadsThem(String settings, String expected) throws IOException {
        assertThat(find(settings, Map.of("DISK", "/disk$1")), is(home.resolve(expected)));
    }

    @Test
    void brokenSettingsAreRefusedUnlessTheVariableNamesTheFolder() throws IOException {
        String broken = "<localRepository>/a";
        assertThat(
                assertThrows(SetupError.class, () -> find(broken, Map.of())).getMessage(),
                containsString("JBANG_REPO"));
        assertThat(find(broken, Map.of("JBANG_REPO", "/b")), is(Path.of("/b")));
    }
}
