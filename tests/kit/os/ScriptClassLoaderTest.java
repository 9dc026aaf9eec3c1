package kit.os;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptClassLoaderTest {
    private static final String PROVIDERS = "META-INF/services/io.grpc.ManagedChannelProvider";

    @Test
    void aScriptThatBringsGrpcSeesNothingOfTheKitsGrpc() throws Exception {
        ClassLoader kit = getClass().getClassLoader();
        var jars = ClassPath.paths(ClassPath.OWN).stream()
                .filter(jar -> jar.getFileName().toString().matches("(grpc-api|hamcrest)-.*"));
        try (var own = ClassPath.loader(jars.toList(), kit);
                var plain = ClassPath.loader(List.of(), kit)) {
            assertThat(own.loadClass("io.grpc.Status").getClassLoader(), is(own));
            assertThat(own.getResources(PROVIDERS).hasMoreElements(), is(false));
            assertThat(
                    "the API has its types",
                    own.loadClass("org.hamcrest.Matcher").getClassLoader(),
                    is(kit));
            assertThat(plain.loadClass("io.grpc.Status").getClassLoader(), is(kit));
            assertThat(plain.getResources(PROVIDERS).hasMoreElements(), is(true));
        }
    }
}
