package systems.sql;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertTrue;

import driver.Place;
import driver.SqlServer;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Repository;
import kit.Skipped;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import systems.own.OwnServer;

/** The driver finds the parts of an installation, or says what to install. */
class GaleraDriverTest {
    private static final String PROVIDER = "wsrep_provider=";

    @TempDir
    private Path folder;

    private Path create(String name) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.createFile(folder.resolve(name)).toRealPath();
    }

    /** Every program is on the PATH of this node. */
    private static String installed(String program, String advice) {
        if (program.startsWith("/") && !Files.exists(Path.of(program))) throw new Skipped(advice);
        return program;
    }

    private List<String> command() throws Exception {
        Path server = create("bin/mariadbd");
        InvocationHandler node = (self, method, arguments) -> switch (method.getName()) {
            case "id" -> 1;
            case "folder" -> folder;
            case "program" -> server.toString();
            case "at" -> "127.0.0.1:1";
            case "member" -> self;
            case "installed" -> installed((String) arguments[0], (String) arguments[1]);
            default -> InvocationHandler.invokeDefault(self, method, arguments);
        };
        var place = (Place) Proxy.newProxyInstance(Place.class.getClassLoader(), new Class<?>[] {Place.class}, node);
        Repository repository = Repository.find();
        return OwnServer.of(repository.root().resolve("drivers/Galera.java"), SqlServer.class, repository)
                .server()
                .command(place, List.of(1));
    }

    private Path configuredProvider() throws IOException {
        return Files.readAllLines(folder.resolve("my.cnf")).stream()
                .filter(line -> line.startsWith(PROVIDER))
                .map(line -> Path.of(line.substring(PROVIDER.length())))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lib", "lib/galera", "lib64/galera", "lib64/galera-4"})
    void thePartsBesideTheServerArePreferred(String libraries) throws Exception {
        Path provider = create(libraries + "/libgalera_smm.so");
        Path installer = create("scripts/mariadb-install-db");
        List<String> command = command();
        assertThat(configuredProvider(), is(provider));
        assertThat(command, hasItem(installer.toString()));
    }

    @Test
    void otherwiseItTakesTheProviderOfTheMachineOrSkips() throws Exception {
        try {
            command();
            assertTrue(Files.exists(configuredProvider()));
        } catch (Skipped e) {
            assertThat(e.getMessage(), containsString("galera-4"));
        }
    }
}
