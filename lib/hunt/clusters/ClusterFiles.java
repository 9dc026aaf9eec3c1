package hunt.clusters;

import hunt.execution.RoundState;
import hunt.finding.SavedFinding;
import hunt.steps.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Leftovers;
import kit.Unchecked;
import kit.Workspace;
import search.FaultSchedule;

/** The logs, data and histories of one cluster. Those that are no evidence would fill the disk in a long hunt. */
public final class ClusterFiles {
    private static final String SCHEDULE = "schedule.json";

    private final Case c;
    private final String cluster;
    private final String prefix;
    private final Set<Path> ofOthers;
    private List<Path> spent = List.of();
    private volatile boolean kept;

    /** To be created before the cluster starts. */
    public ClusterFiles(Case c, String cluster) {
        this.c = c;
        this.cluster = cluster;
        prefix = cluster + "-";
        ofOthers = all().collect(Collectors.toSet());
    }

    /** The schedules of the clusters that a hunt has kept in this folder. */
    public static List<Path> schedulesIn(Path caseFolder) {
        return Leftovers.entries(caseFolder).stream()
                .filter(file -> file.getFileName().toString().matches("[cs]\\d+-" + SCHEDULE))
                .sorted()
                .toList();
    }

    private Stream<Path> all() {
        c.workspace().updateCopies();
        Stream<Path> ofNodes = Stream.of(
                        c.workspace().dataFolder(), c.workspace().caseFolder().resolve(Workspace.NODES))
                .flatMap(folder -> Leftovers.entries(folder).stream());
        Stream<Path> ofClients = Leftovers.entries(c.workspace().caseFolder()).stream()
                .filter(file -> file.getFileName().toString().startsWith(prefix));
        return Stream.concat(ofNodes, ofClients);
    }

    /** Marks the files as evidence, and adds the steps that led to them. */
    void keep(Script script, int nodes) {
        kept = true;
        c.workspace().holdsEvidence(true);
        new FaultSchedule(c.seed(), nodes, script.steps()).write(c.workspace().file(prefix + SCHEDULE), List.of());
    }

    void saveHistories(RoundState round) {
        List<String> exchanges = c.trail().takeUnloggedExchanges();
        if (!exchanges.isEmpty()) round.histories().put("requests.txt", file -> Files.write(file, exchanges));
        round.histories()
                .forEach((name, writer) -> Unchecked.quietly(
                        () -> c.workspace().write(prefix + round.name() + "-" + name, writer::write)));
    }

    /** The next cluster may have the same names, so kept files get the prefix. */
    void clusterEnded() {
        List<Path> own = all().filter(file -> !ofOthers.contains(file)).toList();
        if (kept || c.options().keepArtifacts()) own.forEach(this::setAside);
        else spent = own;
        c.workspace().holdsEvidence(false);
    }

    private void setAside(Path file) {
        c.workspace().detach(file);
        String name = file.getFileName().toString();
        String keptName = name.startsWith(prefix) ? name : prefix + name;
        if (file.startsWith(c.workspace().dataFolder())) c.workspace().keepData(file, keptName);
        else Unchecked.run(() -> Files.move(file, file.resolveSibling(keptName)));
    }

    /** Deletes the logs and data that have come since its creation. */
    public void deleteOwn() {
        all().filter(file -> !ofOthers.contains(file)).forEach(this::delete);
    }

    void deleteKept() {
        if (!c.options().keepArtifacts())
            SavedFinding.filesOf(cluster, c.workspace().caseFolder()).forEach(Leftovers::deleteTree);
    }

    /** Is called only when a further cluster starts, so that the last one's logs stay. */
    void deleteIfSpent() {
        spent.forEach(this::delete);
    }

    private void delete(Path file) {
        c.workspace().detach(file);
        Leftovers.deleteTree(file);
    }
}
