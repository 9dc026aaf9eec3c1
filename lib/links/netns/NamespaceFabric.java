package links.netns;

import java.util.List;
import java.util.Optional;
import kit.os.Namespaces;

/** The private network in real time: a {@link NamespaceHost} for each node, around the {@link Router}. */
final class NamespaceFabric implements Fabric {
    static final NamespaceFabric INSTANCE = new NamespaceFabric();

    private NamespaceFabric() {}

    @Override
    public Optional<String> unavailable() {
        return Namespaces.unavailable();
    }

    @Override
    public boolean isEntered() {
        return Namespaces.isInside();
    }

    @Override
    public Optional<String> commandToJoin() {
        return Optional.of(Namespaces.commandToJoin());
    }

    @Override
    public List<VirtualHost> createHosts(List<String> nodeNames) {
        return List.copyOf(NamespaceHost.create(nodeNames));
    }

    @Override
    public List<VirtualHost> hosts() {
        return NamespaceHost.all();
    }

    @Override
    public List<AppliedRule> apply(List<PacketRule> rules) {
        List<RouterRule> applied = rules.stream().map(RouterRule::new).toList();
        Router.get().add(applied);
        return List.copyOf(applied);
    }

    @Override
    public void release(List<AppliedRule> rules) {
        Router.get().remove(rules);
    }

    @Override
    public String routerName() {
        return "the kernel";
    }
}
