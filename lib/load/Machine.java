package load;

import java.util.Locale;

/**
 * @param slowdown how many times longer threads of this process and its servers took than they ran, as they waited for
 *                 a processor in between; 1 when they never did, and where the system does not tell
 */
public record Machine(double slowdown) {
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "servers and generator took %.1f times as long as they ran", slowdown);
    }
}
