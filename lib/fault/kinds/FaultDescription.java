package fault.kinds;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import search.ScheduleStep;

/**
 * All that planners and reports know of a kind of fault.
 *
 * @param label what the summary of a run calls it; several kinds may share that
 * @param faultNames the {@link fault.Fault#name names} of the faults that count as this kind in a result
 * @param undoneBy the name of the step that undoes it
 * @param plainKind the fault that does the same at a random time; a fault model that has that one has this one, too
 */
public record FaultDescription(
        FaultSyntax syntax,
        String label,
        Set<String> faultNames,
        String undoneBy,
        Set<Trait> traits,
        Optional<String> plainKind) {

    static FaultDescription onNode(String name, String undoneBy, FaultSyntax.Parameter... parameters) {
        return of(new FaultSyntax(name, FaultSyntax.Aim.NODE, List.of(parameters)), undoneBy);
    }

    static FaultDescription onCluster(String name, String undoneBy, FaultSyntax.Parameter... parameters) {
        return of(new FaultSyntax(name, FaultSyntax.Aim.NONE, List.of(parameters)), undoneBy);
    }

    static FaultDescription untilRestart(String name, FaultSyntax.Parameter... parameters) {
        return onNode(name, "restart", parameters).with(Trait.RESTARTS, Trait.DISABLES_NODE);
    }

    static FaultDescription endingProcess(String name) {
        return untilRestart(name).with(Trait.ENDS_PROCESS_AT_ONCE, Trait.SILENCES_NODE);
    }

    static FaultDescription onLinks(String name, FaultSyntax.Aim aim, FaultSyntax.Parameter... parameters) {
        return of(new FaultSyntax(name, aim, List.of(parameters)), "heal").with(Trait.ON_NETWORK);
    }

    private static FaultDescription of(FaultSyntax syntax, String undoneBy) {
        String label = syntax.name().replace('-', ' ');
        return new FaultDescription(syntax, label, Set.of(label), undoneBy, Set.of(), Optional.empty());
    }

    FaultDescription with(Trait... more) {
        Set<Trait> all = Sets.immutableEnumSet(Sets.union(traits, Set.of(more)));
        return new FaultDescription(syntax, label, faultNames, undoneBy, all, plainKind);
    }

    FaultDescription labelled(String summary, String... namesInResults) {
        return new FaultDescription(syntax, summary, Set.of(namesInResults), undoneBy, traits, plainKind);
    }

    FaultDescription aimedFormOf(String plain) {
        return new FaultDescription(syntax, label, faultNames, undoneBy, traits, Optional.of(plain));
    }

    /** The step that undoes this one. It names the node, or nothing for the network. */
    public ScheduleStep undoOf(ScheduleStep step) {
        return traits.contains(Trait.ON_NETWORK)
                ? ScheduleStep.of(undoneBy)
                : ScheduleStep.of(undoneBy, step.number(0));
    }
}
