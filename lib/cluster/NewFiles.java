package cluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import compile.KeptFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import kit.Leftovers;
import kit.SetupError;
import kit.Unchecked;

/** The files of a database in which nothing was written yet. To make them takes seconds, so that it is done once for each version, and each server gets a copy. */
public final class NewFiles {
    private NewFiles() {}

    /**
     * Returns the folder that is kept.
     *
     * @param kept where they are found again; @param work a folder for what comes and goes; @param make fills the folder that it is given
     */
    public static Path of(Path kept, Path work, Consumer<Path> make) {
        // only their owner can read the files of a database
        Path own = kept.resolveSibling(
                kept.getFileName() + "-" + System.getProperty("user.name").replaceAll("\\W", "_"));
        return Unchecked.get(
                "cannot make a database",
                () -> KeptFolder.of(own, fresh -> {
                    Path making = Files.createDirectories(work.resolve("new-database"));
                    make.accept(making);
                    copy(making, fresh);
                    Leftovers.deleteTree(making);
                }));
    }

    /** Copies a folder to a place where nothing is yet, and returns that. Files that go meanwhile are left out. */
    public static Path copy(Path from, Path to) {
        for (Path file : Leftovers.tree(from).toList())
            try {
                Files.copy(file, to.resolve(from.relativize(file)), COPY_ATTRIBUTES, NOFOLLOW_LINKS);
            } catch (IOException e) {
                if (file.equals(from) || Files.exists(file)) throw new SetupError("cannot copy " + file + ": " + e, e);
            }
        return to;
    }
}
