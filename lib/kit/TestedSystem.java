package kit;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kit.program.ProjectProgram;

/**
 * One kind of server that cases test. A new kind is a folder {@code lib/systems/NAME/} with a subclass
 * {@code ThisSystem}, whose public constructor sets the fields that apply. No command names a system.
 */
public abstract class TestedSystem {
    /** The stand-in that a system brings with it, or the product that it judges unless told otherwise. */
    public static final String REFERENCE = "reference";
    /** The tag of cases that test the collection's own tools, and no server. */
    public static final String OWN_TOOLS = "framework";

    /** What {@code --target} may name. */
    protected List<String> targets = List.of(REFERENCE);
    /** What its cases test without {@code --target}. */
    protected String defaultTarget = REFERENCE;
    /** The targets of which {@code --target NAME@VERSION} chooses a version. */
    protected Set<String> versionedTargets = Set.of();
    /** Products of this kind by whose names {@code new} knows it, too. */
    protected List<String> products = List.of();
    /** The options that its cases use beyond those of all cases. The help of other systems leaves them out. */
    protected Set<String> flags = Set.of();
    /** The class by which a case starts its servers. It tells the system of a case without {@code //SYSTEM}. */
    protected String builder;
    /** How the shell starts a cluster. */
    protected ByHand byHand;
    /** By the label of a fault: the number of a case that applies it, or else the call that does. */
    protected Map<String, String> faults = Map.of();

    private final String kind;
    private final NumberRange numbers;

    /** The kind has two or three words, such as "replicated log". The numbers are those of its cases. */
    protected TestedSystem(String kind, int firstNumber, int lastNumber) {
        this.kind = kind;
        numbers = new NumberRange(firstNumber, lastNumber);
    }

    /** By default, the name of its folder. {@code //SYSTEM} takes it, or its name in {@code names.properties}. */
    public String name() {
        String folder = getClass().getPackageName();
        return folder.substring(folder.lastIndexOf('.') + 1);
    }

    public String kind() {
        return kind;
    }

    public NumberRange numbers() {
        return numbers;
    }

    public List<String> products() {
        return products;
    }

    public Set<String> flags() {
        return flags;
    }

    /** Options that no other system has: a new object with fields for picocli, which {@link Options#own} returns. */
    public Optional<Object> ownOptions() {
        return Optional.empty();
    }

    public List<String> targets(Repository repository) {
        return targets;
    }

    /** Whether its cases judge something by this name. */
    public boolean knows(String target, Options options, Repository repository) {
        return targets(repository).contains(target);
    }

    /** What its cases judge under these options, by the name of its ledger. */
    public String target(Options options) {
        return options.targetGiven().orElse(defaultTarget);
    }

    public boolean hasVersions(String target) {
        return versionedTargets.contains(target);
    }

    /** Whether {@code --binary} can name the program that its cases start. By default, a driver's only. */
    public boolean takesBinary(Options options) {
        return driverKind().isPresent() && options.driver().isPresent();
    }

    /** The programs that its cases test if the user's project has one, unless the options name another server. */
    public List<ProjectProgram> projectPrograms(Options options) {
        return List.of();
    }

    /** The file that its cases test under these options; empty for a bundled server. */
    public Optional<Path> programUnderTest(Options options) {
        return options.binary(this);
    }

    public Optional<String> builder() {
        return Optional.ofNullable(builder);
    }

    /** Whether its cases say how nodes start, so that {@code --on ssh:} needs no driver. */
    public boolean describesOwnNodes() {
        return false;
    }

    /** Whether its cases can judge a server that runs already, by {@code --at}. */
    public boolean takesAt(Options options) {
        return false;
    }

    /**
     * What a person is told before the first case begins, such as what it makes on a server of theirs.
     *
     * @throws UsageError when no case could begin under these options
     */
    public Optional<String> announcement(Options options) {
        return Optional.empty();
    }

    /** What a file of {@code --driver} implements for its cases, if one's own server can be brought. */
    public Optional<Class<?>> driverKind() {
        return Optional.empty();
    }

    /** The driver file of the collection for which this name of {@code --target} stands. */
    public Optional<Path> driverOf(String target) {
        return Optional.empty();
    }

    /** The driver for a release of a target that {@link #hasVersions}: its first {@code //DEPS} line names it. */
    public Optional<DriverCopy> driverOf(String target, String release) {
        return driverOf(target).map(file -> DriverCopy.inRelease(file, release));
    }

    /** Compiles the file of {@code --driver} and makes one of it, so that a mistake is told once, before any case. @throws UsageError that names file, line and remedy */
    public void tryDriver(Path driver, Repository repository) {}

    /** Whether a new case outside the collection has a number, as those of the collection have. */
    public boolean numbersOwnCases() {
        return true;
    }

    /** A new case after the lines that all have: further header lines, imports, and a class {@code $CLASS}. Red until somebody writes it. */
    public String skeleton() {
        return newCase(List.of("//TAGS quick"), "org.hamcrest.Matchers.*", List.of(), """
            c.step("what must hold", () -> c.check("todo.is-judged", "nothing yet", is("judged")));
            """);
    }

    /** A {@link #skeleton} with this body of {@code check}. @param matchers imported statically */
    protected static String newCase(List<String> header, String matchers, List<String> imports, String body) {
        var lines =
                Stream.concat(imports.stream(), Stream.of("kit.Case")).sorted().map("import %s;"::formatted);
        return """
            %s

            import static %s;

            %s

            class $CLASS {
                static void main(String[] args) { Case.run(args, $CLASS::check); }

                static void check(Case c) {
            %s    }
            }
            """.formatted(String.join("\n", header), matchers, String.join("\n", lines.toList()), body.indent(8));
    }

    public Optional<ByHand> byHand() {
        return Optional.ofNullable(byHand);
    }

    /** What can be broken on purpose, to see its checks fail. */
    public List<SeededDefect> defects(Repository repository) {
        return List.of();
    }

    public Map<String, String> faults() {
        return faults;
    }

    /** Whether a run tells how many clauses of its contract the target keeps; else only what is broken. */
    public boolean countsClauses() {
        return false;
    }

    /** Whether its servers may keep their data in memory: it is little, and needs nothing of a disk but files. */
    public boolean fitsMemoryDisk() {
        return false;
    }

    /** Whether its hunts spend most of their time on crash states, which Casebook itself computes. */
    public boolean huntsCrashStates() {
        return false;
    }
}
