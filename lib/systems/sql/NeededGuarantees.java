package systems.sql;

import driver.SqlServer.Guarantee;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import java.util.EnumSet;
import java.util.Set;

/** The guarantees that a server must claim before a lost commit in a round of a hunt counts against it. */
final class NeededGuarantees {
    private NeededGuarantees() {}

    /**
     * Derives them from the names of the round's steps.
     *
     * @param failsOver whether other nodes take over without an operator
     */
    static Set<Guarantee> of(Set<String> steps, boolean failsOver) {
        Set<Guarantee> needed = EnumSet.noneOf(Guarantee.class);
        for (FaultKind kind : FaultKinds.ALL) {
            if (!steps.contains(kind.name())) continue;
            // even a slow link can cause a failover
            if (failsOver || kind.has(Trait.DAMAGES_NODE)) needed.add(Guarantee.DURABLE_IN_FAILOVER);
            // a graceful stop counts, too, since it ends in a kill if it takes too long
            if (kind.has(Trait.RESTARTS) || kind.has(Trait.EXCUSES_CRASH)) needed.add(Guarantee.DURABLE_IN_CRASH);
            if (kind.has(Trait.LOSES_POWER)) needed.add(Guarantee.DURABLE_IN_POWER_LOSS);
        }
        return needed;
    }
}
