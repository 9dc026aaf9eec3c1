package deploy.remote;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import java.io.IOException;
import kit.text.Json;
import org.junit.jupiter.api.Test;

class ComposeMountsTest {
    @Test
    void volumesOfOtherContainersMayHoldTheUsersData() throws IOException {
        var config = Json.MAPPER.readTree("""
            {"services": {"n1": {
              "volumes": [{"type": "bind", "source": "/mine"}, {"type": "bind", "source": "/usr", "read_only": true}],
              "volumes_from": ["n2", "container:database", "container:assets:ro"]}}}
            """);
        assertThat(ComposeProject.writableMounts(config), contains("/mine", "container:database"));
    }
}
