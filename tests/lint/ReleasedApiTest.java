package lint;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.TestedSystems;
import kit.Unchecked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that were written against a release keep compiling and linking. */
@Tag("long")
class ReleasedApiTest {
    /** The promise covers what the manual shows. Programs can reach these members, but no page or case has named them. */
    private static final Set<String> NEVER_DOCUMENTED = Set.of(
            "probe.NodeProbe.isPaused: METHOD_REMOVED",
            "kit.ByHand",
            "fault.BreakableNode.limitStopsTo: METHOD_REMOVED");

    /** They inherited {@code limitStopsTo}. A further removal would be reported by name, for their superclass. */
    private static final Set<String> NODES = Set.of(
            "systems.Helper",
            "systems.fetchbox.Part",
            "systems.kv.KvNode",
            "systems.log.LogNode",
            "systems.own.DrivenNode",
            "systems.quorum.Machine",
            "systems.rimio.RimioNode",
            "systems.service.ServiceNode");

    private static final String INHERITED_REMOVAL = ": METHOD_REMOVED_IN_SUPERCLASS";

    @TempDir
    private Path scratch;

    @Test
    void theKitKeepsTheReleasedApi() throws Exception {
        boolean hasHistory = Unchecked.orElse(
                false,
                RuntimeException.class,
                () -> ReleasedApi.git("cat-file", "-e", ReleasedApi.RELEASES.getFirst())
                        .isEmpty());
        assumeTrue(hasHistory, "the releases are not in this clone: git fetch --unshallow");
        ReleasedApi api = ReleasedApi.load();
        assertThat(api.types(), hasItems("kit.Case", "driver.Place", "systems.log.LinkFaults"));
        assertThat(api.types(), hasItems("hunt.Target", "exchange.ExchangeSearch", "jupiter.Cases"));
        List<String> broken = api.brokenBy(TestedSystems.kit()).stream()
                .filter(change -> NEVER_DOCUMENTED.stream().noneMatch(change::startsWith))
                .filter(change -> NODES.stream().noneMatch(node -> change.equals(node + INHERITED_REMOVAL)))
                .toList();
        assertThat(String.join("\n", broken), broken, is(empty()));
    }

    @Test
    void aRemovedMethodCountsOnlyInATypeThatProgramsCanReach() throws IOException {
        var api = ReleasedApi.reachableFrom(jar("old", "public void gone() {}"), Set.of("planted.Entry"));
        assertThat(api.brokenBy(jar("new", "")), contains("planted.Reachable.gone: METHOD_REMOVED"));
    }

    private Path jar(String name, String member) throws IOException {
        Path folder = Files.createDirectory(scratch.resolve(name));
        var bodies = Map.of("Entry", "public java.util.List<Reachable> all;", "Reachable", member, "Internal", member);
        for (var type : bodies.entrySet())
            Files.writeString(
                    folder.resolve(type.getKey() + ".java"),
                    "package planted; public class %s { %s }".formatted(type.getKey(), type.getValue()));
        return ReleasedApi.compile(folder);
    }
}
