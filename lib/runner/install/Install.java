package runner.install;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.Repository;
import kit.Surroundings;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import kit.cli.Commands;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command behind install.java. */
@Command(
        name = "./jbang install.java",
        sortOptions = false,
        description = "Installs the casebook command on the PATH, and the"
                + " library into the local Maven repository for your own cases.",
        footer = {
            "",
            "To install elsewhere: ${COMMAND-NAME} --package casebook.tar.gz, and there: tar xzf casebook.tar.gz &&"
                    + " casebook-*/jbang casebook-*/install.java"
        })
public final class Install {
    @Option(
            names = "--prefix",
            paramLabel = "FOLDER",
            description =
                    "install the command in FOLDER/bin, and the cases and library in FOLDER/share/casebook (default:"
                            + " ~/.local)")
    Path prefix;

    @Option(
            names = "--package",
            paramLabel = "FILE.tar.gz",
            description = "write an installation archive to this file instead of installing")
    Path packaged;

    @Option(
            names = "--uninstall",
            description = "remove the installation; keep your own files and the JBang and Maven caches")
    boolean uninstall;

    /** Runs and ends the JVM. */
    public static void run(String[] args) {
        Surroundings.settle();
        var asked = new Install();
        var cli = new CommandLine(asked).setCommandName(CommandText.script("install.java"));
        System.exit(Commands.execute(cli, args, System.err, () -> cli.usage(System.out), parsed -> {
            Unchecked.run("install: cannot read or write", () -> asked.execute(Repository.find(), System.out));
            return 0;
        }));
    }

    void execute(Repository repository, PrintStream out) throws IOException {
        if (packaged != null) {
            new Collection(repository.root()).pack(packaged.toAbsolutePath(), "casebook-" + repository.version());
            out.println(packaged + " was written. On the target machine, run: tar xzf " + packaged.getFileName()
                    + " && casebook-" + repository.version() + "/jbang casebook-" + repository.version()
                    + "/install.java");
            return;
        }
        var place = new Place(prefix(repository));
        if (uninstall) {
            List<Path> gone = place.remove(repository.root());
            gone.addAll(MavenKit.remove());
            if (gone.isEmpty())
                throw new UsageError(
                        "nothing is installed below " + place.prefix() + "; --prefix names another folder");
            out.println("removed: "
                    + String.join(", ", gone.stream().map(Path::toString).toList()));
            if (gone.contains(place.collection()) && place.isInstalled())
                out.println("Files that you added or changed stay in " + place.collection());
            return;
        }
        boolean isUpdate = place.isInstalled();
        place.install(repository.root())
                .ifPresent(saved -> out.println("Files that you may have added or changed were moved to " + saved));
        Path kit = MavenKit.install(place.collection(), LocalRepository.ofUser());
        String version = place.tried();
        out.println(
                version + (isUpdate ? " replaces the previous installation: " : " is installed: ") + place.command());
        out.println("Your own cases import the library with //DEPS " + Repository.COORDINATES + repository.version()
                + "  (" + kit + ")");
        if (place.isOnPath(Optional.ofNullable(System.getenv("PATH")).orElse(""))) out.println("Try: casebook 013");
        else
            out.println(place.command().getParent() + " is not on your PATH yet: export PATH="
                    + CommandText.quoted(place.command().getParent().toString()) + ":\"$PATH\"");
    }

    /** The one that is given, else that of the installed collection, else the usual one. */
    private Path prefix(Repository repository) {
        if (prefix != null) return prefix.toAbsolutePath().normalize();
        if (uninstall && repository.root().endsWith("share/casebook"))
            return repository.root().getParent().getParent();
        String home = System.getenv("HOME");
        return Path.of(home == null || home.isBlank() ? System.getProperty("user.home") : home)
                .toAbsolutePath()
                .resolve(".local");
    }
}
