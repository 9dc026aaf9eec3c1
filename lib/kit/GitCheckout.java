package kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/** Finds the commit of a clone or worktree whose top is this folder. A repository further up is never used. */
record GitCheckout(Path root) {
    private static final Pattern HEAD = Pattern.compile("(?m)^# branch\\.oid (" + BuildCommit.HASH + ")$");

    /** A changed file, or a new one where it affects runs. Users keep their own drivers and notes elsewhere. */
    private static final Pattern CHANGE =
            Pattern.compile("(?m)^([12u] |\\? \"?(cases|drivers|expected|lib|reference|servers)/)");

    Optional<BuildCommit> commit() {
        if (!Files.exists(root.resolve(".git"))) return Optional.empty();
        return Unchecked.orElse(Optional.<BuildCommit>empty(), this::askGit).or(this::readWithoutGit);
    }

    private Optional<BuildCommit> askGit() throws IOException {
        var git = ChildProcess.of(
                        "git",
                        "--no-optional-locks",
                        "status",
                        "--porcelain=v2",
                        "--branch",
                        "--no-ahead-behind",
                        "--untracked-files=normal")
                .directory(root.toFile());
        // in a hook, variables such as GIT_DIR name the user's repository
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_") && !name.startsWith("GIT_CONFIG"));
        git.environment()
                .put("GIT_CEILING_DIRECTORIES", String.valueOf(root.toRealPath().getParent()));
        ChildProcess.Said status = ChildProcess.run(git);
        if (status.exitCode() != 0) return Optional.empty();
        String mark = CHANGE.matcher(status.text()).find() ? BuildCommit.MODIFIED : "";
        return HEAD.matcher(status.text()).results().findFirst().map(head -> new BuildCommit(head.group(1), mark));
    }

    /** For a machine without git, and for a checkout of another user, which git does not open. */
    Optional<BuildCommit> readWithoutGit() {
        Path gitFolder = root.resolve(".git");
        if (Files.isRegularFile(gitFolder))
            gitFolder = root.resolve(StringUtils.substringAfter(read(gitFolder), "gitdir: "));
        Path commonFolder = gitFolder.resolve(read(gitFolder.resolve("commondir")));
        String head = read(gitFolder.resolve("HEAD"));
        String branch = StringUtils.substringAfter(head, "ref: ");
        return Optional.of(branch.isEmpty() ? head : resolve(branch, commonFolder))
                .filter(hash -> hash.matches(BuildCommit.HASH))
                .map(hash -> new BuildCommit(hash, BuildCommit.UNVERIFIED));
    }

    private static String resolve(String branch, Path gitFolder) {
        String loose = read(gitFolder.resolve(branch));
        if (!loose.isEmpty()) return loose;
        return read(gitFolder.resolve("packed-refs"))
                .lines()
                .filter(line -> line.endsWith(" " + branch))
                .map(line -> StringUtils.substringBefore(line, " "))
                .findFirst()
                .orElse("");
    }

    private static String read(Path file) {
        return TextFile.orEmpty(file).strip();
    }
}
