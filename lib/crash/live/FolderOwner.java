package crash.live;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.Leftovers;

/** A server that refuses root runs as the owner of its folder, and an image has no owners. */
public final class FolderOwner {
    private static final String OWNER = "unix:uid";
    private static final String GROUP = "unix:gid";

    private FolderOwner() {}

    /** Gives that owner the files that were written from an image. */
    public static void restore(Path folder) throws IOException {
        Object owner = Files.getAttribute(folder, OWNER);
        if (owner.equals(Files.getAttribute(folder.getParent(), OWNER))) return;
        Object group = Files.getAttribute(folder, GROUP);
        for (Path file : Leftovers.tree(folder).toList()) {
            if (owner.equals(Files.getAttribute(file, OWNER, NOFOLLOW_LINKS))) continue;
            Files.setAttribute(file, OWNER, owner, NOFOLLOW_LINKS);
            Files.setAttribute(file, GROUP, group, NOFOLLOW_LINKS);
        }
    }
}
