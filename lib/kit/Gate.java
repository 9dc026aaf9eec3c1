package kit;

import java.util.List;
import java.util.Optional;

/**
 * A flag or environment variable without which a case is skipped with its reason
 * (docs/reference/runner.md#options-and-environment, {@code <E>} is the environment prefix of the profile).
 */
public record Gate(String name, String environmentSuffix, String reason) {
    private static final List<String> ON = List.of("1", "true", "yes", "on");

    public static final Gate S3 = new Gate("include-s3", "ENABLE_S3_IT", "it archives to an external S3 server");
    public static final Gate RFC0008 = new Gate("include-rfc0008", "ENABLE_RFC0008_IT", "it tests what RFC 0008 adds: joining by registry URL, the write gate");
    public static final Gate SLOW = new Gate("slow", "ENABLE_SLOW_IT", "it takes longer than a minute");
    public static final Gate FIND_MAX = new Gate("find-max", "ENABLE_FIND_MAX_IT", "it searches for a limit, and takes minutes");
    /** Of pipelines, whose variable has no prefix (docs/reference/runner.md#options-and-environment). */
    public static final Gate INTEGRATION = new Gate("integration", "INTEGRATION_TESTS", "it kills parts of a pipeline, and waits until their sessions have expired");
    /** Random searches of bundled products can fail without any change. Naming the case or product opens this gate. */
    public static final Gate RANDOM = new Gate("include-random", "ENABLE_RANDOM_IT",
        "it searches a bundled product at random, and may find one of its bugs");
    public static final List<Gate> ALL = List.of(S3, RFC0008, SLOW, FIND_MAX, INTEGRATION, RANDOM);
    /** The flag that opens all gates. */
    public static final String OPEN_ALL = "--include-all";

    /** After the name in {@code //GATE}: only the runner shuts it, and not for the reference server. */
    private static final String UNLESS_REFERENCE = " unless-reference";

    /** As {@code //GATE} names it. */
    public static Optional<Gate> named(String line) {
        return ALL.stream().filter(g -> line.equals(g.name) || line.equals(g.name + UNLESS_REFERENCE)).findFirst();
    }

    /** Whether the case has a gate that keeps only a real product from running it. */
    public static boolean sparesReference(Header header) {
        return header.gate().filter(line -> line.endsWith(UNLESS_REFERENCE)).isPresent();
    }

    /** The variable that opens it, in this profile. */
    public String variable(Options options) { return this == INTEGRATION ? environmentSuffix : options.environmentPrefix() + environmentSuffix; }

    /** Why the case stays shut, or empty when the gate is open. */
    public Optional<String> shutReason(Options options) {
        return shutReason(options, false);
    }

    /** The same, given whether the user has asked for this very case. */
    public Optional<String> shutReason(Options options, boolean isNamed) {
        options.markUsed("--" + name);
        options.markUsed(OPEN_ALL);
        if (equals(RANDOM) && (isNamed || options.namesProduct())) return Optional.empty();
        String variable = variable(options);
        if (options.gates().contains(name) || ON.contains(options.environment(variable).orElse("").toLowerCase())) return Optional.empty();
        String other = options.driver().isPresent() ? "" : " or " + variable + "=1"; // which is named after one of the collection's servers
        return Optional.of(reason + "; give --" + name + other);
    }
}
