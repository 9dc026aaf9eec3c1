package crash.record;

import java.nio.file.Path;
import java.util.Map;

/** What a program may do outside the copy in which it runs. It guards against mistakes, and is no sandbox. */
public interface Confinement {
    enum Access {
        /** Any change is carried out. */
        FREE,
        /** New entries may be made, and changed afterwards. */
        NEW_FILES,
        /** As {@link #NEW_FILES}, and an existing entry may be changed unless it is a folder. */
        ALL_FILES,
        /** A change fails, and programs are known to do without it. */
        OPTIONAL,
        /** A change fails, and so does the recording. */
        READ_ONLY
    }

    /** The path is absolute, and has no symbolic link before its last name. */
    Access access(Path path);

    /** Whether an untraced process may be contacted at this TCP port, or at this path of a socket or FIFO. */
    boolean admits(String address);

    /** The real paths of the link targets that were copied, with their names in the copy. */
    Map<Path, String> copiedTargets();

    /** The files that the programs of all starts have made. */
    DisposableFiles disposable();
}
