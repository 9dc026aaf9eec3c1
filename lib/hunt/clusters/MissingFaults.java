package hunt.clusters;

import cluster.LossyDisks;
import fault.kinds.Trait;
import hunt.Target;
import hunt.steps.DiskSetting;
import hunt.steps.Repertoire;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;

/** A hunt cannot pass without the faults that its server claims to survive, if only the machine stands in their way. */
final class MissingFaults {
    private MissingFaults() {}

    /** The collection's hunt of a bundled server has no owner who could narrow it, so it is skipped like any case. */
    static void skipBundledHuntWithoutDisks(Case c) {
        boolean isBundled = !c.header().isOwn() && c.options().namesNoServer();
        if (!isBundled || !Repertoire.includesStandard(c.options().hunt().faults()) || DiskSetting.isRealByChoice(c))
            return;
        LossyDisks.unavailableOnMachine().ifPresent(reason -> {
            throw new Skipped(reason);
        });
    }

    /** The reasons for which the cluster has no lossy disks and no private network come with their remedies. */
    static List<String> gaps(Case c, Target target, Optional<String> noDisks, Optional<String> noNetwork) {
        List<String> asked = c.options().hunt().faults();
        if (!Repertoire.includesStandard(asked)) return List.of();
        Repertoire repertoire = Repertoire.of(target, asked);
        String remedy = ". To hunt without them, give --faults " + String.join(",", repertoire.names());
        Optional<String> disks = noDisks.filter(_ -> !DiskSetting.isRealByChoice(c))
                .flatMap(reason -> gap(repertoire.missing(target, Trait.NEEDS_LOSSY_DISK), reason + remedy));
        Optional<String> network = noNetwork
                .filter(_ -> target.deployment().ids().size() > 1)
                .flatMap(reason -> gap(repertoire.missing(target, Trait.PARTITIONS), reason + remedy));
        return Stream.concat(disks.stream(), network.stream()).toList();
    }

    private static Optional<String> gap(List<String> kinds, String reason) {
        return Optional.of("the server's fault model has " + String.join(", ", kinds)
                        + ", which could not be injected: " + reason)
                .filter(_ -> !kinds.isEmpty());
    }
}
