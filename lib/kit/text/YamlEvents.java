package kit.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * The parser's events for a YAML file, within the limits of docs/reference/yaml-drivers.md. A file beyond a limit is a
 * {@link UsageError}. An alias counts as the value that it stands for, but is never expanded here.
 */
public final class YamlEvents {
    private static final int MAX_MIB = 3;
    private static final int MAX_SIZE = MAX_MIB << 20;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_DIGITS = 1000;
    /** The time to convert a number grows with the square of its length. */
    private static final Pattern LONG_NUMBER = Pattern.compile("[-+]?[\\d.][-+.x_\\p{XDigit}]{" + MAX_DIGITS + ",}");

    private final Path file;
    private final String text;
    private final Parser parser;
    private final Map<String, Extent> anchors = new HashMap<>();
    private final Deque<OpenCollection> open = new ArrayDeque<>();
    /** The characters of all values so far, and one more for each value. */
    private long size;

    private record Extent(long size, int depth) {}

    private final class OpenCollection {
        final String anchor;
        final long sizeBefore = size;
        int depth = 1;

        OpenCollection(String anchor) {
            this.anchor = anchor;
        }
    }

    YamlEvents(Path file) throws IOException {
        if (Files.size(file) > MAX_SIZE)
            throw new UsageError(file + " is larger than the limit of " + MAX_MIB + " MiB");
        this.file = file;
        text = TextFile.typed(file);
        parser = new ParserImpl(new StreamReader(text), new LoaderOptions());
    }

    /** For a file that another program reads. That program reports any other fault of the file. */
    public static void requireWithinLimits(Path file) {
        Unchecked.quietly(() -> {
            var events = new YamlEvents(file);
            try {
                while (!events.peek().is(Event.ID.StreamEnd)) events.next();
            } catch (YAMLException e) {
                throw new IOException(e);
            }
        });
    }

    String text() {
        return text;
    }

    Event peek() {
        return parser.peekEvent();
    }

    Event next() {
        Event event = parser.getEvent();
        switch (event) {
            case ScalarEvent scalar -> count(scalar);
            case AliasEvent alias -> count(alias);
            case CollectionStartEvent start -> {
                requireRoom(1, start);
                open.push(new OpenCollection(start.getAnchor()));
                size++;
            }
            case CollectionEndEvent _ -> {
                OpenCollection closed = open.pop();
                ended(closed.anchor, new Extent(size - closed.sizeBefore, closed.depth));
            }
            default -> {}
        }
        return event;
    }

    private void count(ScalarEvent scalar) {
        boolean mayBeNumber = scalar.isPlain() || scalar.getTag() != null;
        if (mayBeNumber && LONG_NUMBER.matcher(scalar.getValue()).matches())
            throw beyond(scalar, "a number is longer than the limit of " + MAX_DIGITS + " characters");
        var extent = new Extent(scalar.getValue().length() + 1L, 0);
        size += extent.size;
        ended(scalar.getAnchor(), extent);
    }

    private void count(AliasEvent alias) {
        Extent extent = anchors.getOrDefault(alias.getAnchor(), new Extent(0, 0));
        requireRoom(extent.depth, alias);
        size += extent.size;
        if (size > MAX_SIZE) throw beyond(alias, "aliases expand the file beyond the limit of " + MAX_MIB + " MiB");
        ended(null, extent);
    }

    private void requireRoom(int levels, Event at) {
        if (open.size() + levels > MAX_DEPTH)
            throw beyond(at, "values are nested deeper than the limit of " + MAX_DEPTH + " levels");
    }

    private void ended(String anchor, Extent value) {
        if (anchor != null) anchors.put(anchor, value);
        OpenCollection parent = open.peek();
        if (parent != null) parent.depth = Math.max(parent.depth, value.depth + 1);
    }

    private UsageError beyond(Event at, String limit) {
        return new UsageError(file + ", line " + (at.getStartMark().getLine() + 1) + ": " + limit);
    }
}
