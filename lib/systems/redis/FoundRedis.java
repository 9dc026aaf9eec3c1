package systems.redis;

import compile.FileGuard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import kit.Case;
import kit.TextFile;
import kit.Unchecked;
import kit.text.MaskedFiles;

/**
 * A Redis that nobody named and that may answer at its usual address. It is used if it is nearly empty and as others are; the
 * first case of a run that needs one decides for all, in a file beside their folders, since their own keys would change the answer.
 */
final class FoundRedis {
    private static final int LIMIT_MS = 500;
    private static final Duration OTHERS_LIMIT = Duration.ofSeconds(30);
    private static final String USED = "used";

    private FoundRedis() {}

    /** Why this run does not use the Redis at this URL, or nothing. */
    static Optional<String> objection(Case c, String url) {
        Path file = runFolder(c).resolve("redis.txt");
        return Unchecked.get("cannot note which Redis this run uses", () -> {
            try (var turn = FileGuard.hold(file.resolveSibling("redis.lock"), OTHERS_LIMIT, "looks for a Redis")) {
                String decided = Files.exists(file) ? TextFile.of(file) : "";
                if (!decided.isEmpty() && !decided.equals(USED)) return Optional.of(decided);
                RedisLook look = RedisLook.at(url, LIMIT_MS);
                Optional<String> objection = decided.isEmpty() ? look.refusal().or(look::burden) : look.refusal();
                MaskedFiles.write(file, objection.orElse(USED));
                return objection;
            }
        });
    }

    /** Rounds and repeated attempts have folders of their own below that of the run. */
    private static Path runFolder(Case c) {
        Path folder = c.workspace().caseFolder();
        Path runs = c.repository().runs();
        return folder.startsWith(runs) ? runs.resolve(runs.relativize(folder).getName(0)) : folder.getParent();
    }
}
