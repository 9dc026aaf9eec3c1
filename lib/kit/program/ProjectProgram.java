package kit.program;

import java.util.Map;

/**
 * A program that a Cargo project builds into {@code target/release}, and that cases then test without being told.
 *
 * @param flag the option that would name it
 * @param settings further options that it needs, with their values
 */
public record ProjectProgram(String name, String flag, Map<String, String> settings) {
    public ProjectProgram(String name, String flag) {
        this(name, flag, Map.of());
    }
}
