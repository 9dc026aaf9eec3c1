package driver.yaml;

import driver.Place;
import driver.SqlServer;
import driver.Told;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import search.Choices;

/** {@code kind: sql}. Its client is JDBC, and its features are the guarantees that it claims. */
final class YamlSql extends YamlServer implements SqlServer {
    private final Isolation isolation;

    YamlSql(DriverFile file) throws IOException {
        super(file, List.of(Guarantee.values()));
        List<String> named = file.among(
                "isolation", Stream.of(Isolation.values()).map(Choices::word).toList());
        isolation = Stream.of(Isolation.values())
                .filter(it -> named.contains(Choices.word(it)))
                .findFirst()
                .orElse(Isolation.SERIALIZABLE);
    }

    @Override
    public String url(Place node) {
        return new Placeholders(file, node, List.of()).fill(file.text("url"));
    }

    @Override
    public Isolation isolation(Place node) {
        return isolation;
    }

    @Override
    public Set<Guarantee> guarantees(Place node) {
        return file.has("features") ? declared(Guarantee.values()) : SqlServer.super.guarantees(node);
    }

    @Override
    public boolean hasSinglePrimary() {
        return file.singleLeader;
    }

    @Override
    public Told tell(Place node) throws Exception {
        requireReady(node);
        return SqlServer.super.tell(node);
    }
}
