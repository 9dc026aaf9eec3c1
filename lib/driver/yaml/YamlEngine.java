package driver.yaml;

import driver.EmbeddedServer;
import driver.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.UsageError;
import search.Choices;

/** A driver of {@code kind: engine}. Its program hosts a storage library, and needs no client. */
final class YamlEngine extends YamlServer implements EmbeddedServer {
    private static final String ADDRESS = "CASEBOOK_ADDRESS";

    private final Set<Guarantee> guarantees = EnumSet.allOf(Guarantee.class);

    YamlEngine(DriverFile file) throws IOException {
        super(file, List.of());
        List<String> claimed =
                file.among("guarantees", guarantees.stream().map(Choices::word).toList());
        if (file.has("guarantees")) guarantees.removeIf(guarantee -> !claimed.contains(Choices.word(guarantee)));
        if (file.map("env").containsKey(ADDRESS))
            throw new IOException("env must not have " + ADDRESS + ", which Casebook sets");
    }

    @Override
    public List<String> command(Place node, List<Integer> members) throws IOException {
        List<String> command = super.command(node, members);
        String program = command.getFirst();
        // a file beside the driver has an absolute path by now
        if (program.startsWith("./") && !Files.exists(Path.of(program)))
            throw new UsageError(folder().resolve(program).normalize()
                    + " does not exist: build it, or name the program with --binary");
        return command;
    }

    @Override
    public String askRelease(Place node) {
        if (file.has("version-command")) return super.askRelease(node);
        String usual = Placeholders.fillForClient(file, file.command("command").getFirst());
        return GoModules.of(
                Path.of(node.program(usual)), folder().resolve(usual).resolveSibling("go.mod"));
    }

    @Override
    public Set<Guarantee> guarantees() {
        return EnumSet.copyOf(guarantees);
    }

    @Override
    public Map<String, String> settings(Place node) {
        Map<String, String> drawn = new LinkedHashMap<>();
        file.settings.forEach((name, values) -> drawn.put(name, node.choose(name, values.toArray(String[]::new))));
        return drawn;
    }

    @Override
    public Map<String, String> environment(Place node) {
        Map<String, String> variables = new LinkedHashMap<>(super.environment(node));
        variables.put(ADDRESS, node.at(ports().getFirst()));
        return variables;
    }
}
