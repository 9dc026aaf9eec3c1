package cluster;

import java.util.Locale;
import kit.Case;

/** What a lossy disk keeps in a power loss, besides the content of files that were fsynced. */
public enum DiskMode {
    /** Any fsync keeps all names. A truncation needs an fsync of its file. */
    DEFAULT,
    /** A name needs an fsync of its file or its folder. */
    STRICT,
    /** What ext4 keeps with its default options. */
    EXT4;

    /** Disks that the case mounts from now on have this mode, until the current {@link Case#scoped} block ends. */
    public void select(Case c) {
        c.context().bind(DiskMode.class, this);
    }

    /** The mode for new disks. That of a crash-point search takes precedence. */
    static DiskMode selected(Case c) {
        return c.context()
                .find(PowerCut.class)
                .map(cut -> cut.ext4() ? EXT4 : STRICT)
                .or(() -> c.context().find(DiskMode.class))
                .orElse(DEFAULT);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
