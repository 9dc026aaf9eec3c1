///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION With core.fsync=all, a crash during a commit leaves a Git repository intact.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//MAIN CommitSurvives
//DEPS casebook:casebook:1.3.0
//SYSTEM service

import crash.CrashTest;
import java.nio.file.Path;
import java.util.Map;
import kit.Case;
import kit.ChildProcess;

class CommitSurvives {
    private static final String SET_UP = """
        git init -q
        git config user.name Ada
        git config user.email ada@example.org
        git config commit.gpgsign false
        echo one > notes
        git add notes
        git commit -qm first
        echo two >> notes
        git add notes
        """;

    static void main(String[] args) {
        Case.run(args, CommitSurvives::check);
    }

    static void check(Case c) {
        Path repository = c.workspace().newDataFolder("repository");
        ChildProcess.output(ChildProcess.of("sh", "-ec", SET_UP).directory(repository.toFile()), Map.of());
        // Without the setting, the case fails.
        CrashTest.of(c, repository).check("git fsck").run("git", "-c", "core.fsync=all", "commit", "-m", "second");
    }
}
