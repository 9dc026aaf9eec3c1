package runner.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kit.Digests;
import kit.HuntOptions;
import kit.Leftovers;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;

/** Tells the files of an installation from those that the user added or edited there. */
record InstalledFiles(Path folder) {
    /** Lists the installed files in the format of sha256sum. Earlier releases wrote none. */
    static final String MANIFEST = Repository.INSTALLED;

    private static final String CACHE = ".cache";
    private static final String COMMIT_STAMP = ".build-commit";
    private static final List<String> RESULTS = List.of("runs", HuntOptions.CORPUS);

    void writeManifest() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String name : Leftovers.below(folder)) lines.add(manifestLine(folder.resolve(name)));
        Files.write(folder.resolve(MANIFEST), lines);
    }

    boolean hasManifest() {
        return Files.isRegularFile(folder.resolve(MANIFEST));
    }

    private String manifestLine(Path file) throws IOException {
        return Digests.sha256(Files.readAllBytes(file)) + "  " + folder.relativize(file);
    }

    /** Deletes the cache and the unchanged files. Without a manifest, these are the files that the release has, too. */
    void deleteUnchanged(Path release) throws IOException {
        if (Files.isSymbolicLink(folder)) return; // the user made it
        Leftovers.deleteTree(folder.resolve(CACHE));
        Files.deleteIfExists(folder.resolve(COMMIT_STAMP));
        boolean hasManifest = hasManifest();
        Set<String> lines = hasManifest ? Set.copyOf(TextFile.lines(folder.resolve(MANIFEST))) : Set.of();
        for (Path file : Leftovers.tree(folder).toList()) {
            Path name = folder.relativize(file);
            if (!Files.isRegularFile(file, NOFOLLOW_LINKS)
                    || RESULTS.contains(name.getName(0).toString())) continue;
            boolean isUnchanged = Unchecked.orElse(
                    false,
                    () -> hasManifest
                            ? lines.contains(manifestLine(file))
                            : Files.mismatch(file, release.resolve(name)) < 0);
            if (isUnchanged) deleteWithEmptyParents(file);
        }
    }

    private void deleteWithEmptyParents(Path file) {
        Path path = file;
        while (path.startsWith(folder) && path.toFile().delete()) path = path.getParent();
    }

    /**
     * Moves what is left to the same places in the new installation, where these are free. Without a manifest only
     * results are moved, because other files may belong to the earlier release.
     */
    void moveRestTo(Path installation) throws IOException {
        if (Files.isSymbolicLink(folder)) return;
        boolean hadManifest = Files.deleteIfExists(folder.resolve(MANIFEST));
        for (Path entry : Leftovers.entries(folder))
            if (hadManifest || RESULTS.contains(entry.getFileName().toString()))
                merge(entry, installation.resolve(entry.getFileName()));
        deleteWithEmptyParents(folder);
    }

    private void merge(Path from, Path to) throws IOException {
        if (!Files.exists(to, NOFOLLOW_LINKS)) Files.move(from, to);
        else if (Files.isDirectory(from, NOFOLLOW_LINKS) && Files.isDirectory(to, NOFOLLOW_LINKS)) {
            for (Path entry : Leftovers.entries(from)) merge(entry, to.resolve(entry.getFileName()));
            deleteWithEmptyParents(from);
        }
    }

    /** The manifest stays beside the user's files, so that a later installation accepts the folder. */
    void uninstall(Path release) throws IOException {
        deleteUnchanged(release);
        Path manifest = folder.resolve(MANIFEST);
        if (Leftovers.entries(folder).equals(List.of(manifest))) deleteWithEmptyParents(manifest);
    }
}
