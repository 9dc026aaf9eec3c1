package hunt.steps;

import deploy.Deployment;
import driver.FaultModel;
import fault.kinds.FaultDraws;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import hunt.ActionNames;
import hunt.Target;
import hunt.UnavailableAction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kit.Skipped;
import kit.UsageError;
import kit.simulated.Simulator;

/**
 * The faults and actions that a hunt may draw for one cluster.
 *
 * @param leftOut the reason for each other kind of fault
 */
public record Repertoire(List<String> names, Map<String, String> leftOut) {
    public static final String STANDARD = "standard";
    /** In {@code --faults}, it selects the first phase of a library's hunt. */
    public static final String CRASH_STATES = "crash-states";
    /** In {@code --faults}, it selects the second phase. */
    public static final String LIVE_CRASHES = "live-crashes";

    public static final Set<String> PHASES = Set.of(CRASH_STATES, LIVE_CRASHES);
    private static final Set<String> OPTIONAL_ACTIONS = Set.of(
            "compact",
            "transfer-leader",
            ActionNames.REPLACE_MEMBER,
            ActionNames.RESIZE_CLUSTER,
            ActionNames.ABANDON_REMOVAL);

    /** Takes the names of {@code --faults}, or the server's fault model if there are none. */
    public static Repertoire of(Target target, List<String> asked) {
        Deployment deployment = target.deployment();
        FaultModel model = deployment.faultModel();
        Stream<String> ofModel = Stream.concat(model.added().stream(), model.removed().stream())
                .filter(name -> !OPTIONAL_ACTIONS.contains(name));
        for (String name : asked)
            if (OPTIONAL_ACTIONS.contains(name) && !target.actions().containsKey(name))
                throw new UsageError("--faults " + name + ": this server's driver does not offer that action");
        Stream.concat(named(asked).stream(), ofModel)
                .filter(name -> !name.equals(STANDARD) && !target.actions().containsKey(name))
                .forEach(FaultKinds::named);
        boolean standard = includesStandard(asked);
        var repertoire = new Repertoire(new ArrayList<>(), new LinkedHashMap<>());
        for (FaultKind kind : FaultKinds.ALL) {
            String name = kind.name();
            if (kind.has(Trait.NEEDS_SIMULATOR) && !Simulator.isInside() && !asked.contains(name)) continue;
            Optional<String> reason = asked.contains(name) || (standard && isModelled(kind, target))
                    ? outsideModel(kind, model, asked).or(() -> new FaultDraws(deployment).unavailable(kind))
                    : Optional.of(standard ? "outside the fault model; --faults adds them" : "not in --faults");
            reason.ifPresentOrElse(why -> repertoire.leftOut.put(name, why), () -> repertoire.names.add(name));
        }
        new TreeMap<>(target.actions()).forEach((name, action) -> {
            if (!asked.contains(name) && !(standard && model.includes(name, true))) return;
            if (action instanceof UnavailableAction(String reason)) repertoire.leftOut.put(name, reason);
            else repertoire.names.add(name);
        });
        return repertoire;
    }

    /** Whether a node's own fault model exempts it from a kind that other nodes get. */
    public static boolean spares(Target target, int node, FaultKind kind) {
        return !isModelled(kind, target.faultModel(node)) && isModelled(kind, target);
    }

    private static boolean isModelled(FaultKind kind, Target target) {
        return target.deployment().ids().stream().anyMatch(node -> isModelled(kind, target.faultModel(node)));
    }

    private static boolean isModelled(FaultKind kind, FaultModel model) {
        Optional<String> plain = kind.description().plainKind();
        if (plain.isEmpty()) return model.includes(kind.name(), !kind.has(Trait.ON_REQUEST));
        return (model.includes(plain.get(), true) ? model.with(kind.name()) : model).includes(kind.name(), false);
    }

    /** Naming a failpoint asks for a better aim, and not for a fault that the server does not promise to survive. */
    private static Optional<String> outsideModel(FaultKind kind, FaultModel model, List<String> asked) {
        if (isModelled(kind, model)) return Optional.empty();
        return kind.description()
                .plainKind()
                .filter(plain -> !model.includes(plain, true) && !asked.contains(plain))
                .map(plain -> plain + " is outside the fault model; --faults adds it");
    }

    /** A hunt has both phases unless {@code --faults} names one. */
    public static boolean includesPhase(List<String> asked, String phase) {
        return asked.contains(phase) || Collections.disjoint(asked, PHASES);
    }

    public static boolean includesStandard(List<String> asked) {
        return named(asked).isEmpty() || asked.contains(STANDARD);
    }

    /** The faults that {@code --faults} names one by one. */
    public static List<String> named(List<String> asked) {
        return asked.stream()
                .filter(name -> !name.equals(STANDARD) && !PHASES.contains(name))
                .toList();
    }

    /** The kinds with this trait that the server's fault model has, if the hunt can inject none of them. */
    public List<String> missing(Target target, Trait trait) {
        List<String> claimed = FaultKinds.ALL.stream()
                .filter(kind -> kind.has(trait) && !kind.has(Trait.NEEDS_SIMULATOR))
                .filter(kind -> isModelled(kind, target))
                .map(FaultKind::name)
                .toList();
        return Collections.disjoint(claimed, names) ? claimed : List.of();
    }

    /** The fault model depends on the settings, and a script may be from a hunt with other {@code --faults}. */
    public void requireFaultsOf(Script script) {
        for (String name : StepSyntax.faultsOf(script.body()))
            if (!names.contains(name)) throw new Skipped("this hunt has no " + name);
    }

    public boolean hasNetworkFaults() {
        return names.stream()
                .flatMap(name -> FaultKinds.find(name).stream())
                .anyMatch(kind -> kind.has(Trait.ON_NETWORK));
    }
}
