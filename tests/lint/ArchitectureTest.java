package lint;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import cluster.Node;
import com.tngtech.archunit.core.domain.JavaClasses;
import http.Listener;
import http.NoAnswer;
import http.Percent;
import http.Reply;
import http.Tamper;
import java.util.List;
import kit.Case;
import kit.Options;
import kit.Result;
import kit.TestedSystems;
import kit.simulated.Simulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The layers and packages of docs/internals/architecture.md. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {
    /** The highest first. */
    private static final List<List<String>> LAYERS = List.of(
            List.of("runner.commands", "runner.install", "jupiter"),
            List.of("runner", "runner.bisect", "runner.inputs", "runner.report", "runner.shell", "runner.wrapper"),
            List.of("systems.."),
            List.of("exchange.."),
            List.of("hunt.."),
            List.of("workload.."),
            List.of("history..", "load.."),
            List.of("fault.kinds"),
            List.of("deploy..", "driver.."),
            List.of(
                    "fault",
                    "fault.states",
                    "search..",
                    "links..",
                    "toxiproxy..",
                    "crash",
                    "crash.cause",
                    "crash.command",
                    "crash.report",
                    "crash.search",
                    "crash.state"),
            List.of("cluster.."),
            List.of("simulation.."),
            List.of("crash.live", "crash.record"),
            List.of("probe.."),
            List.of("trace.."),
            List.of("compile"),
            List.of("kit..", "http..", "tls.."),
            List.of("compile.incremental", "disk.."));

    private final JavaClasses kit = Bytecode.of(TestedSystems.kit());

    private static String[] packages(List<List<String>> layers) {
        return layers.stream().flatMap(List::stream).toArray(String[]::new);
    }

    @Test
    void aLayerUsesOnlyWhatIsBelowIt() {
        classes()
                .that()
                .doNotHaveSimpleName("Casebook")
                .should()
                .resideInAnyPackage(packages(LAYERS))
                .check(kit);
        for (int i = 1; i < LAYERS.size(); i++)
            noClasses()
                    .that()
                    .resideInAnyPackage(packages(LAYERS.subList(i, i + 1)))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(packages(LAYERS.subList(0, i)))
                    .check(kit);
    }

    /** The exceptions come from types that cases import, and that therefore keep their package. */
    @Test
    void packagesHaveNoCycles() {
        slices().matching("(**)")
                .should()
                .beFreeOfCycles()
                // both Case and the utilities below it are in kit
                .ignoreDependency(resideInAPackage("kit.."), resideInAPackage("kit.."))
                // Trail is an http.Listener
                .ignoreDependency(
                        resideInAPackage("kit.."),
                        belongToAnyOf(Listener.class, Reply.class, Tamper.class, NoAnswer.class, Percent.class))
                // the entry points Hunt and Round are in one package with Target, which their parts use
                .ignoreDependency(nameMatching("hunt\\.(Hunt|Replay|Round|WorkloadRound)"), resideInAPackage("hunt.."))
                // a kind registers its builder, which is in the package above
                .ignoreDependency(nameMatching("systems\\..*\\.ThisSystem"), alwaysTrue())
                .check(kit);
    }

    /** A JUnit project may bring a Jackson before 2.19. Only the command {@code check} reads history files. */
    @Test
    void theKitAvoidsJacksonsNewStreamMethods() {
        noClasses()
                .that()
                .resideOutsideOfPackage("history.files")
                .should()
                .accessTargetWhere(target(nameMatching("valueStream|propertyStream|forEachEntry")))
                .because("kit.text.Json.values and JsonNode.properties do the same")
                .check(kit);
    }

    @Test
    void theUtilitiesOfTheKitKnowNoCase() {
        noClasses()
                .that()
                .resideInAnyPackage("kit.os", "kit.text", "kit.cleanup")
                .should()
                .dependOnClassesThat(belongToAnyOf(Case.class, Options.class, Result.class)
                        .or(resideInAPackage("kit.[cli|verdict]")))
                .check(kit);
    }

    /** Each service of the simulator has one client, which alone knows its text commands. */
    @Test
    void onlyTypedClientsAskTheSimulator() {
        noClasses()
                .that()
                .resideOutsideOfPackage("kit.simulated")
                .and()
                .haveNameNotMatching(
                        ".*\\.(Simulated(Backend|Clock|Machine)|CaseEvent|InnerRun|ProbeService|StepGate|WorkingFolder)")
                .should()
                .callMethod(Simulator.class, "ask", String.class)
                .check(kit);
    }

    @Test
    void workloadsAndTargetsHaveNoThreads() {
        ThreadRule.RULE.check(kit);
    }

    /** Toxiproxy and the shared Redis are tools of the kit, and never under test. */
    @Test
    void onlyADeploymentCreatesNodes() {
        noClasses()
                .that()
                .resideOutsideOfPackages("deploy..", "cluster", "toxiproxy", "systems.redis")
                .should()
                .callConstructorWhere(target(owner(equivalentTo(Node.class))))
                .check(kit);
    }
}
