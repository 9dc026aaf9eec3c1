package crash.record;

import java.nio.file.Path;
import kit.Unchecked;
import trace.NativeFiles;

/** The real paths of a user's folder and of the copy that stands in for it. */
record FolderCopy(String original, String copy, boolean isMounted) {
    FolderCopy(Path original, Path copy, boolean isMounted) {
        this(realPath(original), realPath(copy), isMounted);
    }

    private static String realPath(Path folder) {
        return Unchecked.get("cannot find " + folder, folder::toRealPath).toString();
    }

    long originalDevice() {
        return NativeFiles.status(original).orElseThrow().id().device();
    }

    boolean isInOriginal(String path) {
        return isWithin(path, original);
    }

    boolean overlapsOriginal(String path) {
        return isInOriginal(path) || isWithin(original, path);
    }

    boolean isInCopy(String path) {
        return isWithin(path, copy);
    }

    /** The original is hidden by a mount, or has a {@link FolderGuard}. */
    boolean isOutside(String path) {
        return !isInCopy(path) && !isInOriginal(path);
    }

    /** Without a mount, {@code ..} leads there. */
    boolean isBesideCopy(String path) {
        return isWithin(path, Path.of(copy).getParent().toString());
    }

    /** The counterpart of a path in the original. Any other path stays as it is. */
    String inCopy(String path) {
        return isInOriginal(path) ? copy + path.substring(original.length()) : path;
    }

    private static boolean isWithin(String path, String directory) {
        return withSlash(path).startsWith(withSlash(directory));
    }

    static String withSlash(String path) {
        return path.endsWith("/") ? path : path + "/";
    }
}
