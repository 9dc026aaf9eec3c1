package crash.state;

import disk.Image;

/**
 * All that a subject can see of a crash. States with one appearance and the same promises need only one check.
 *
 * @param files the {@link Image#hash}
 * @param stamps the {@link Image#stampsHash}
 * @param reboots the number of new boot ids, or 0 for a subject that ignores them
 */
public record Appearance(long files, long stamps, int reboots) {
    /** The image is that of the state, which the caller often has already. */
    public static Appearance of(CrashState<?> state, Image image, Subject<?> subject) {
        return new Appearance(image.hash(), image.stampsHash(), subject.readsBootId() ? state.reboots() : 0);
    }

    public Appearance withoutStamps() {
        return new Appearance(files, 0, reboots);
    }
}
