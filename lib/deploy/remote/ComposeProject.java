package deploy.remote;

import static kit.cli.CommandText.quoted;

import cluster.LossyDisks;
import com.fasterxml.jackson.databind.JsonNode;
import driver.Order;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.On;
import kit.Skipped;
import kit.Together;
import kit.Unchecked;
import kit.UsageError;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import kit.text.Json;

/**
 * The services of {@code --on compose:…}, each a node. A project that runs is joined; else each cluster is a new
 * project, which goes with its volumes and the images that it built.
 */
final class ComposeProject extends RemoteSite {
    private static final String LOOPBACK = "127.0.0.1";

    private final On on;
    private final String engine = OperatingSystem.onPath("docker").isPresent() ? "docker" : "podman";
    private final String compose;
    private final String engineHost;
    private final JsonNode config;
    private final List<String> services = new ArrayList<>();
    private final boolean joined;

    ComposeProject(Case c, On on) {
        super(c);
        this.on = on;
        String endpoint = c.options()
                .environment("DOCKER_HOST")
                .orElseGet(() -> local.attempt("docker context inspect -f '{{.Endpoints.docker.Host}}'")
                        .text());
        if (endpoint.matches("(ssh|tcp)://.*")) on.requireYes();
        engineHost = hostOf(endpoint);
        compose = Stream.of(engine + " compose", "docker-compose")
                        .filter(program ->
                                local.attempt(program + " config --help").text().contains("--format"))
                        .findFirst()
                        .orElseThrow(() ->
                                new UsageError(on + " needs docker compose, or podman with docker-compose 2 or later"))
                + on.composeFiles().stream()
                        .map(file -> " -f " + quoted("" + file))
                        .collect(Collectors.joining());
        config = local.json(compose + " config --format json");
        services.addAll(on.where().subList(1, on.where().size()));
        if (services.isEmpty()) config.path("services").fieldNames().forEachRemaining(services::add);
        for (String name : services)
            if (!config.path("services").has(name)) throw new UsageError(on + ": the file has no service " + name);
        List<String> running = containers(compose, "");
        joined = running.stream().anyMatch(this::wasStartedFromFile);
        if (joined) requireConsent();
        else requireOwnData();
    }

    /** The machine on which an engine publishes ports. */
    static String hostOf(String endpoint) {
        var remote = Pattern.compile("(?:ssh|tcp)://(?:.*@)?(\\[.*]|[^:/]+).*").matcher(endpoint);
        return remote.matches() && !remote.group(1).equals("localhost") ? remote.group(1) : LOOPBACK;
    }

    /** Compose selects containers by project name, which all files in folders of the same name share. */
    private boolean wasStartedFromFile(String container) {
        String files = local.json(engine + " inspect " + container)
                .path(0)
                .path("Config")
                .path("Labels")
                .path("com.docker.compose.project.config_files")
                .asText();
        Path named = Path.of(on.where().getFirst());
        return Stream.of(files.split(","))
                .anyMatch(file -> Unchecked.orElse(false, () -> Files.isSameFile(Path.of(file), named)));
    }

    private void requireConsent() {
        if (!on.yes())
            throw new UsageError(on + ": this project is running, and cases would write to it, kill its"
                    + " containers and partition their network: add --yes to allow that");
    }

    private List<String> containers(String project, String which) {
        return local.run(project + " ps -q " + which)
                .lines()
                .filter(line -> line.matches("[0-9a-f]{12,}"))
                .toList();
    }

    /** A new project would share folders and volumes of fixed names with the user's own, and remove the volumes. */
    private void requireOwnData() {
        Set<String> shared = writableMounts(config);
        String other = Host.ownName();
        for (JsonNode volume :
                local.json(compose + " -p " + other + " config --format json").path("volumes"))
            if (!volume.path("name").asText().startsWith(other)
                    || volume.path("driver_opts").has("device"))
                shared.add(volume.path("name").asText());
        if (!shared.isEmpty())
            throw new UsageError(on + ": a new project would write to " + shared + ". Use plain volumes and read-only"
                    + " folders, or bring the project up and add --yes: cases then join it, and keep its data");
    }

    /** The folders of the host, and the volumes of other containers, to which the services may write. */
    static Set<String> writableMounts(JsonNode config) {
        var shared = new TreeSet<String>();
        for (JsonNode service : config.path("services")) {
            for (JsonNode mount : service.path("volumes"))
                if (mount.path("type").asText().equals("bind")
                        && !mount.path("read_only").asBoolean())
                    shared.add(mount.path("source").asText());
            for (JsonNode source : service.path("volumes_from"))
                if (source.asText().startsWith("container:") && !source.asText().endsWith(":ro"))
                    shared.add(source.asText());
        }
        return shared;
    }

    @Override
    int size() {
        return services.size();
    }

    @Override
    public boolean isJoined() {
        return joined;
    }

    @Override
    public void requireCuts() {
        PacketFilter.requireRights(local, "$AS_ROOT ");
    }

    @Override
    public List<? extends HostedNode> nodes(Plan plan) {
        services.forEach(service -> ports(plan, service));
        Map<String, Path> disks = disks(plan);
        String own = Host.ownName();
        String project = joined ? compose : compose + " -p " + own;
        List<Host> hosts =
                services.stream().map(_ -> c.closeAtEnd(Host.local())).toList();
        if (!joined) {
            hosts.getFirst()
                    .onUndo(
                            "project",
                            project + " unpause; " + project + " down -v -t 0 && for tag in $(" + engine
                                    + " images --format '{{.Repository}}' | grep " + own + "); do " + engine
                                    + " rmi $tag; done");
            hosts.getFirst().run("printf %s " + quoted(mounts(disks)) + " | " + project + " -f - up -d");
        }
        return Together.atOnce(size(), i -> {
            List<String> found = containers(project, (joined ? "" : "-a ") + services.get(i));
            if (found.size() != 1)
                throw new UsageError(on + ": " + services.get(i) + " has " + found.size()
                        + " running containers: bring up one, or name the nodes, as in compose:FILE,n1,n2,n3");
            if (joined && !wasStartedFromFile(found.getFirst()))
                throw new UsageError(on + ": the running " + services.get(i) + " was started from another file");
            var node = new Container(plan, i + 1, hosts.get(i), found.getFirst());
            if (!disks.isEmpty()) node.requireOn(disks.get(services.get(i)));
            return node;
        });
    }

    /** The folders of the disks that can lose power, by service; empty if the case asked for none. */
    private Map<String, Path> disks(Plan plan) {
        Map<String, Path> found = new HashMap<>();
        for (int id : plan.ids())
            LossyDisks.find(c, plan.name(id)).ifPresent(disk -> found.put(services.get(id - 1), disk.folder()));
        if (!found.isEmpty() && (joined || !local.run("id -u").equals("0")))
            throw new Skipped("power loss on a volume needs root, and a project that is not running yet");
        return found;
    }

    /** A Compose file that puts these folders in place of the services' volumes. */
    private String mounts(Map<String, Path> disks) {
        Map<String, Object> changed = new HashMap<>();
        disks.forEach((name, folder) -> changed.put(name, Map.of("volumes", List.of(folder + ":" + volumeOf(name)))));
        return Json.line(Map.of("services", changed));
    }

    private String volumeOf(String service) {
        List<String> targets = Json.values(config.path("services").path(service).path("volumes"))
                .filter(mount -> mount.path("type").asText().equals("volume"))
                .map(m -> m.path("target").asText())
                .toList();
        if (targets.size() == 1) return targets.getFirst();
        throw new Skipped("power loss needs exactly one volume of " + service + ", and it has " + targets);
    }

    private List<String> ports(Plan plan, String name) {
        JsonNode service = config.path("services").path(name);
        Set<String> listed = new LinkedHashSet<>(service.path("ports").findValuesAsText("target"));
        service.path("expose").forEach(port -> listed.add(port.asText().split("/")[0]));
        List<String> ports = List.copyOf(listed);
        if (ports.size() >= plan.server().ports().size() || !c.options().at().isEmpty()) return ports;
        throw new UsageError(on + ": list the ports " + plan.server().ports() + " of " + name + " in this order under"
                + " ports: or expose:, or name the services that are nodes, as in compose:FILE,n1,n2,n3");
    }

    private final class Container extends HostedNode {
        private final String container;
        private final long since = Instant.now().getEpochSecond();
        private volatile JsonNode network;

        Container(Plan plan, int id, Host host, String container) {
            super(plan, id, host, joined);
            this.container = container;
            find();
        }

        private JsonNode inspect() {
            return host.json(engine + " inspect " + container).path(0);
        }

        private void find() {
            JsonNode now = inspect();
            network = now.path("NetworkSettings");
            ip = network.path("Networks").findPath("IPAddress").asText();
            long pid = now.at("/State/Pid").asLong();
            String isOurs = "cd /proc/" + pid + " && test -w mem && grep -q " + container + " cgroup";
            localPid = !joined && host.attempt(isOurs).exitCode() == 0 ? pid : 0; // no watchdog could undo a clock
        }

        /** An engine that does not see the FUSE disk mounts the plain folder below it, which loses nothing. */
        void requireOn(Path disk) {
            String inside = "/proc/" + localPid + "/root" + volumeOf(services.get(number - 1));
            if (host.attempt(Host.script(List.of("test", inside, "-ef", "" + disk)))
                            .exitCode()
                    != 0) throw new Skipped("the container engine does not see the FUSE disk at " + disk);
        }

        @Override
        void comeUp(boolean first) {
            super.comeUp(first);
            if (!first) find();
        }

        @Override
        String script(Order order) {
            String more = order == Order.STOP
                    ? " -t " + stopLimit.toSeconds()
                    : order == Order.LOGS && joined ? " --since " + since : "";
            return engine + " " + order.docker() + more + " " + container;
        }

        @Override
        Optional<String> look() {
            String status = inspect().at("/State/Status").asText();
            return Optional.of(Map.of("running", RUNS, "paused", STOPPED).getOrDefault(status, ProcessTable.GONE));
        }

        @Override
        String at(String port) {
            String inner = ports(plan, services.get(number - 1))
                    .get(plan.server().ports().indexOf(port));
            JsonNode published = network.path("Ports").path(inner + "/tcp").path(0);
            String address = published.path("HostIp").asText(ip).replaceFirst("^(0\\.0\\.0\\.0|::|)$", engineHost);
            if (!engineHost.equals(LOOPBACK)
                    && (published.isMissingNode() || address.startsWith("127.") || address.equals("::1")))
                throw new UsageError(on + ": the engine is on " + engineHost + ": publish port " + inner
                        + " there, or name the nodes by --at");
            return address + ":" + published.path("HostPort").asText(inner);
        }

        @Override
        String namespace() {
            return network.path("SandboxKey").asText();
        }

        @Override
        public synchronized int exitCode() {
            return inspect().at("/State/ExitCode").asInt();
        }
    }
}
