package hunt.steps;

import cluster.DiskMode;
import disk.Rules;
import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Case;
import search.Choices;
import trace.Tracer;

/** The setting {@code disk-mode} of a hunt's cluster: a {@link DiskMode}, or the machine's own disk. */
public final class DiskSetting {
    public static final String FSYNC_MS = "fsync-ms";
    public static final String NAME = "disk-mode";
    private static final String REAL = "real";
    private static final String EXT4 = DiskMode.EXT4.toString();
    private static final List<String> VALUES = Stream.concat(
                    Stream.of(DiskMode.values()).map(DiskMode::toString), Stream.of(REAL))
            .toList();

    private DiskSetting() {}

    /** The settings of {@code --choose}, with ext4 if any disk fault may be drawn. */
    public static Map<String, String> forHunt(Case c) {
        List<String> asked = c.options().hunt().faults();
        boolean lossy = Repertoire.includesStandard(asked)
                || c.options().hunt().choices().containsKey(FSYNC_MS)
                || asked.stream()
                        .flatMap(name -> FaultKinds.find(name).stream())
                        .anyMatch(Trait.NEEDS_LOSSY_DISK);
        Map<String, String> settings = new HashMap<>(c.options().hunt().choices());
        settings.putIfAbsent(NAME, lossy ? EXT4 : REAL);
        return settings;
    }

    /** Whether {@code --choose} asks for the machine's own disk. */
    public static boolean isRealByChoice(Case c) {
        return REAL.equals(c.options().hunt().choices().get(NAME));
    }

    /** For a machine without lossy disks. A misspelt mode stays, so that it is reported. */
    public static Map<String, String> onRealDisk(Map<String, String> fixed) {
        Map<String, String> settings = new HashMap<>(fixed);
        if (VALUES.contains(fixed.getOrDefault(NAME, REAL))) settings.put(NAME, REAL);
        return settings;
    }

    /** Selects the mode for the cluster that starts next. Returns whether that is to have lossy disks. */
    public static boolean select(Case c, Map<String, String> fixed, Choices settings) {
        // it is never drawn, so that the other values are not listed as never reached
        String mode = settings.choose(NAME, Choices.fixed(fixed).chooseFrom(NAME, VALUES));
        if (mode.equals(REAL)) return false;
        DiskMode.values()[VALUES.indexOf(mode)].select(c);
        return true;
    }

    /** The rules of the crash states under these settings. The machine's own disk has none, and loses no power. */
    public static Optional<Rules> rules(Map<String, String> settings) {
        String mode = settings.containsKey(NAME) ? Choices.fixed(settings).chooseFrom(NAME, VALUES) : EXT4;
        if (mode.equals(REAL)) return Optional.empty();
        return Optional.of(
                switch (DiskMode.values()[VALUES.indexOf(mode)]) {
                    case EXT4 -> Rules.EXT4;
                    case STRICT -> Rules.OWN_SYNC;
                    case DEFAULT -> Rules.ANY_SYNC;
                });
    }

    /** Whether a hunt has this value only by {@code --choose}. */
    public static boolean isOnRequest(String name, String value) {
        return name.equals(NAME) && !value.equals(EXT4) && !value.equals(REAL);
    }

    public static boolean losesPower(Script script) {
        return script.steps().stream()
                .flatMap(step -> FaultKinds.find(OptionalSteps.unwrap(step).name()).stream())
                .anyMatch(Trait.LOSES_POWER);
    }

    public static boolean isExt4(Script script) {
        return EXT4.equals(script.settings().get(NAME));
    }

    public static Script onExt4(Script script) {
        return script.withSettings(Map.of(NAME, EXT4));
    }

    /** The assumptions that a maintainer has to accept. */
    public static String model(Script script) {
        if (StateScript.matches(script))
            return rules(script.settings()).map(Rules::sentence).orElse("");
        String mode = script.settings().getOrDefault(NAME, REAL);
        if (mode.equals(REAL)) return "The nodes used the machine's own disk.";
        if (!losesPower(script)) return "No step cuts the power, so no unsynced data was dropped by a power loss.";
        String names = switch (DiskMode.valueOf(mode.toUpperCase(Locale.ROOT))) {
            case EXT4 ->
                "Names and sizes follow ext4 with its default options: one journal, committed by a sync or after 5 s.";
            case STRICT -> "A name lasts only after an fsync of its file or its folder, which is stricter than ext4.";
            case DEFAULT ->
                "Any fsync keeps all names, and a truncation needs an fsync of its file. ext4 may keep more.";
        };
        return "The power loss was simulated on a lossy disk. It keeps all synced data, and drops unsynced data."
                + (Tracer.supportsPlatform() ? "" : " On this platform it does not see sync or syncfs.")
                + " A torn write keeps the first of the unsynced 512-byte sectors. "
                + names;
    }

    /** For a finding after a power loss. */
    public static String ext4Verdict(Script script) {
        return isExt4(script)
                ? "this can happen on ext4"
                        + (Tracer.supportsPlatform() ? "" : ", unless the server relies on sync or syncfs")
                : "ext4 may prevent this: the disks had " + NAME + "="
                        + script.settings().get(NAME) + "; --choose " + NAME + "=" + EXT4 + " tests that";
    }
}
