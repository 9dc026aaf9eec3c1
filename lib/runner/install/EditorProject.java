package runner.install;

import compile.CompileError;
import compile.Directives;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.Subcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;

/** {@code casebook edit}: a pom.xml from which an editor learns the class path. No run uses it. */
@Command(
        name = "edit",
        description = {
            "Prepares this folder for IntelliJ IDEA and VS Code.",
            "It writes a pom.xml, from which they resolve cases and drivers."
        },
        footer = {"  ${ROOT-COMMAND-NAME} edit"})
public final class EditorProject implements Subcommand {
    private static final String MARK = "<!-- For editors only. casebook edit writes it anew. -->\n";
    /** The resources are those of lib/Casebook.java, without which an editor could not run a case. */
    private static final String CHECKOUT = """
        <sourceDirectory>lib</sourceDirectory><testSourceDirectory>cases</testSourceDirectory>
          <resources>
            <resource><directory>lib</directory><excludes><exclude>**/*.java</exclude></excludes></resource>
            <resource><directory>lib/probe/agent</directory><targetPath>probe/agent-sources</targetPath></resource>
          </resources>\
        """;

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        Path pom = Unchecked.get("cannot write pom.xml", () -> write(Repository.find()));
        out.println("Wrote " + pom + ". Open its folder in IntelliJ IDEA, or in VS Code with the Java extensions.");
        return 0;
    }

    /** In a checkout the kit is source code, and elsewhere the installed jar. */
    static Path write(Repository repository) throws IOException {
        boolean checkout = !repository.isElsewhere();
        Path folder = checkout ? repository.root() : repository.folder();
        String kit = Repository.COORDINATES + repository.version();
        Path pom = folder.resolve("pom.xml");
        if ((Files.exists(pom) && !TextFile.of(pom).startsWith(MARK.strip()))
                || Stream.of("build.gradle", "build.gradle.kts")
                        .map(folder::resolve)
                        .anyMatch(Files::exists))
            throw new UsageError("this folder has a build of its own: add the dependency " + kit
                    + " to it, or keep the cases in a folder of their own");
        List<String> libraries =
                new ArrayList<>(checkout ? libraries(folder.resolve("lib/Casebook.java")) : List.of(kit));
        Leftovers.entries(checkout ? repository.cases() : folder).stream()
                .filter(Repository::isSource)
                .sorted()
                .forEach(file -> libraries.addAll(libraries(file)));
        String build = """
            <properties>
              <maven.compiler.source>25</maven.compiler.source>
              <maven.compiler.target>25</maven.compiler.target>
              <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
            </properties>
            <build>
              <directory>.cache/editor</directory>
              %s
              <plugins><plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.14.0</version>
                <configuration><excludes><exclude>runs/**</exclude><exclude>found_*</exclude></excludes></configuration>
              </plugin></plugins>
            </build>
            """.formatted(checkout ? CHECKOUT : "<sourceDirectory>.</sourceDirectory>");
        return Files.writeString(
                pom, MARK + Pom.project("local", "cases", "0", build + Pom.dependencies(libraries, Map.of())));
    }

    private static List<String> libraries(Path script) {
        return Unchecked.reword(
                CompileError.class,
                () -> Directives.of(script).libraries(),
                e -> new UsageError(script + " " + e.getMessage()));
    }
}
