package compile;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import javax.tools.SimpleJavaFileObject;
import kit.TextFile;
import kit.Unchecked;

/** A Java file that is read once: a save meanwhile cannot come between its hash and its classes. */
public final class Source extends SimpleJavaFileObject {
    final String text;

    private Source(Path file) {
        super(file.toUri(), Kind.SOURCE);
        text = Unchecked.orThrow(
                () -> TextFile.typed(file),
                e -> new CompileError("does not compile: " + file.getFileName() + ": " + e.getMessage()));
    }

    public static List<Source> all(Collection<Path> files) {
        return files.stream().map(Source::new).toList();
    }

    @Override
    public String getCharContent(boolean ignoreEncodingErrors) {
        return text;
    }
}
