package systems.s3;

import java.nio.file.Path;
import java.util.List;
import kit.Leftovers;
import kit.cleanup.Lifeline;

/** Files that a product makes outside its folder: they go with it, also after kill -9 of the case. */
record Strays(List<Path> files) implements AutoCloseable {
    Strays {
        files.forEach(Lifeline.get()::folder);
    }

    @Override
    public void close() {
        files.forEach(Leftovers::deleteTree);
        files.forEach(Lifeline.get()::deleted);
    }
}
