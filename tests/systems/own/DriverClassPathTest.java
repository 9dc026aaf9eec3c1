package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import driver.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriverClassPathTest {
    @TempDir
    private Path root;

    private List<String> optionsOf(String driver) throws IOException {
        var repository = new Repository(root);
        List<Path> classes =
                List.of(Files.createTempDirectory(root, "classes"), Files.createTempFile(root, "", ".jar"));
        String classPath = DriverClassPath.of(root.resolve(driver), classes, repository);
        return DriverClassPath.cacheOptions(new OwnServer<Server>(null, "Store", "", classPath), repository);
    }

    @Test
    void onlyTheServersOfBundledDriversGetAClassCache() throws IOException {
        assertThat(optionsOf("drivers/Store.java"), hasItem(startsWith("-XX:DumpLoadedClassList=")));
        assertThat(optionsOf("Store.java"), is(empty()));
    }
}
