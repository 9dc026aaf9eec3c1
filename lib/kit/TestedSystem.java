package kit;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kit.program.ProjectProgram;

/**
 * One kind of server that cases judge. A folder {@code lib/systems/NAME/} with a class {@code ThisSystem} that has a public constructor and implements this
 * is all that a new kind takes: the command line, the runner, {@code new}, the shell and the proof ask it, and none of them names a system.
 */
public interface TestedSystem {
    /** The stand-in that a system brings with it, or the product that it judges unless told otherwise. */
    String REFERENCE = "reference";
    /** The tag of cases that test the collection's own tools, and no server. */
    String OWN_TOOLS = "framework";

    /** By default, the name of its folder. {@code //SYSTEM} takes it, or its name in {@code systems/names.properties}. */
    default String name() {
        String folder = getClass().getPackageName();
        return folder.substring(folder.lastIndexOf('.') + 1);
    }

    /** What it is, in two or three words, such as "replicated log". */
    String kind();

    /** Those of its cases. */
    NumberRange numbers();

    /** Products of this kind by whose names {@code new} knows it, too. */
    default List<String> products() {
        return List.of();
    }

    /** Flags of {@link Options} that its cases heed beside those of all cases; {@code --help} of other systems leaves them out. */
    default Set<String> flags() {
        return Set.of();
    }

    /** Options that no other system has: a new object with fields for picocli, which {@link Options#own} gives back to its cases. */
    default Optional<Object> ownOptions() {
        return Optional.empty();
    }

    /** What {@code --target} may name, for whoever named something else. */
    default List<String> targets(Repository repository) {
        return List.of(REFERENCE);
    }

    /** Whether its cases judge something by this name. */
    default boolean knows(String target, Options options, Repository repository) {
        return targets(repository).contains(target);
    }

    /** What its cases judge under these options, by the name of its ledger. */
    default String target(Options options) {
        return options.targetGiven().orElse(REFERENCE);
    }

    /** Whether {@code --target NAME@VERSION} chooses a version of this target. */
    default boolean hasVersions(String target) {
        return false;
    }

    /** Whether {@code --binary} can name the program that its cases start. */
    default boolean takesBinary(Options options) {
        return false;
    }

    /** The programs that its cases test if the user's project has one, unless the options name another server. */
    default List<ProjectProgram> projectPrograms(Options options) {
        return List.of();
    }

    /** The file that its cases test under these options; empty for a bundled server. */
    default Optional<Path> programUnderTest(Options options) {
        return options.binary(this);
    }

    /** The class by which a case starts its servers. It tells the system of a case without {@code //SYSTEM}. */
    default Optional<String> builder() {
        return Optional.empty();
    }

    /** Whether its cases say how nodes start, so that {@code --on ssh:} needs no driver. */
    default boolean describesOwnNodes() {
        return false;
    }

    /** Whether its cases can judge a server that runs already, by {@code --at}. */
    default boolean takesAt(Options options) {
        return false;
    }

    /**
     * What a person is told before the first case begins, such as what it makes on a server of theirs.
     *
     * @throws UsageError when no case could begin under these options
     */
    default Optional<String> announcement(Options options) {
        return Optional.empty();
    }

    /** What a file of {@code --driver} implements for its cases, if one's own server can be brought. */
    default Optional<Class<?>> driverKind() {
        return Optional.empty();
    }

    /** The driver file of the collection for which this name of {@code --target} stands. */
    default Optional<Path> driverOf(String target) {
        return Optional.empty();
    }

    /** The driver for a release of a target that {@link #hasVersions}: its first {@code //DEPS} line names it. */
    default Optional<DriverCopy> driverOf(String target, String release) {
        return driverOf(target).map(file -> DriverCopy.inRelease(file, release));
    }

    /** Compiles the file of {@code --driver} and makes one of it, so that a mistake is told once, before any case. @throws UsageError that names file, line and remedy */
    default void tryDriver(Path driver, Repository repository) {}

    /** Whether a new case outside the collection has a number, as those of the collection have. */
    default boolean numbersOwnCases() {
        return true;
    }

    /** A new case after the lines that all have: further header lines, imports, and a class {@code $CLASS}. Red until somebody writes it. */
    default String skeleton() {
        return newCase(List.of("//TAGS quick"), "org.hamcrest.Matchers.*", List.of(), """
            c.step("what must hold", () -> c.check("todo.is-judged", "nothing yet", is("judged")));
            """);
    }

    /** A {@link #skeleton} with this body of {@code check}. @param matchers imported statically */
    static String newCase(List<String> header, String matchers, List<String> imports, String body) {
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

    /** A cluster to try by hand, if it has one. */
    default Optional<ByHand> byHand() {
        return Optional.empty();
    }

    /** What can be broken on purpose, to see its checks fail. */
    default List<SeededDefect> defects(Repository repository) {
        return List.of();
    }

    /** By the label of a fault: the number of a case that applies it, or else the call that does. */
    default Map<String, String> faults() {
        return Map.of();
    }

    /** Whether a run tells how many clauses of its contract the target keeps; else only what is broken. */
    default boolean countsClauses() {
        return false;
    }

    /** Whether its servers may keep their data in memory: it is little, and needs nothing of a disk but files. */
    default boolean fitsMemoryDisk() {
        return false;
    }
}
