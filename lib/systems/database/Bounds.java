package systems.database;

import java.time.Duration;

/** How long things may take (docs/contracts/transactions.md#bounds), multiplied by {@code --time-scale}. */
public record Bounds(double timeScale) {
    /** From the start of a server until it answers. */
    public Duration ready() {
        return scaled(30);
    }

    /** From the moment in which two transactions wait for each other until one is refused. */
    public Duration deadlock() {
        return scaled(10);
    }

    /** From an acknowledged commit until a replica has it. */
    public Duration replicated() {
        return scaled(10);
    }

    /** The time from an acknowledged commit until a subscriber has it, also after a restart. */
    public Duration fed() {
        return scaled(30);
    }

    /** For one statement of a quiet server. */
    public Duration answer() {
        return scaled(30);
    }

    private Duration scaled(int seconds) {
        return Duration.ofMillis(Math.round(seconds * 1000 * timeScale));
    }
}
