package kit.text;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.databind.node.NullNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads one YAML document with aliases and merge keys. Jackson would take an alias for text, and drop tags. */
final class YamlReader {
    private static final Set<String> COLLECTION_TAGS = Set.of(Tag.MAP.getValue(), Tag.SEQ.getValue());

    private final YamlEvents events;
    private final Map<String, ConfigNode> anchors = new HashMap<>();

    YamlReader(YamlEvents events) {
        this.events = events;
    }

    /** Throws {@link JsonParseException} for a syntax error. */
    ConfigNode read() throws IOException {
        try {
            skip(Event.ID.StreamStart);
            if (!skip(Event.ID.DocumentStart)) return ConfigNode.emptyFile(1);
            ConfigNode all = value(ConfigNode.emptyFile(line()));
            skip(Event.ID.DocumentEnd);
            if (!skip(Event.ID.StreamEnd)) throw ConfigNode.emptyFile(line()).wrong("goes on after its end");
            return all.scalar() instanceof NullNode ? ConfigNode.emptyFile(1) : all;
        } catch (YAMLException e) {
            throw new JsonParseException(null, e.getMessage(), e);
        }
    }

    private boolean skip(Event.ID kind) {
        boolean isNext = events.peek().is(kind);
        if (isNext) events.next();
        return isNext;
    }

    private int line() {
        return events.peek().getStartMark().getLine() + 1;
    }

    /** The next value, with the line and key of this place. */
    private ConfigNode value(ConfigNode place) throws IOException {
        var event = (NodeEvent) events.next();
        if (event instanceof AliasEvent) return alias(place, event.getAnchor());
        ConfigNode node = event instanceof ScalarEvent scalar
                ? place.with(scalar.getValue(), YamlScalars.typed(scalar, place))
                : collection(place, (CollectionStartEvent) event);
        if (event.getAnchor() != null) anchors.put(event.getAnchor(), node);
        return node;
    }

    private ConfigNode alias(ConfigNode place, String name) throws IOException {
        ConfigNode anchored = anchors.get(name);
        if (anchored == null)
            throw place.wrong("has the alias *" + name + " without an earlier anchor; quote a text that begins with *");
        return place.with(anchored.value(), anchored.scalar());
    }

    private ConfigNode collection(ConfigNode place, CollectionStartEvent start) throws IOException {
        if (start.getTag() != null && !COLLECTION_TAGS.contains(start.getTag()))
            throw YamlScalars.unsupported(start.getTag(), place);
        if (start.is(Event.ID.MappingStart)) return place.with(members(place), null);
        List<ConfigNode> entries = new ArrayList<>();
        String entry = "an entry of " + place.key();
        while (!skip(Event.ID.SequenceEnd)) entries.add(value(new ConfigNode(line(), entry, null)));
        return place.with(entries, null);
    }

    /** A key of the mapping itself wins over merged ones, and an earlier merged one over a later one. */
    private Map<String, ConfigNode> members(ConfigNode place) throws IOException {
        Map<String, ConfigNode> members = new LinkedHashMap<>();
        Set<String> own = new HashSet<>();
        while (!skip(Event.ID.MappingEnd)) {
            boolean merges = events.peek() instanceof ScalarEvent key
                    && key.isPlain()
                    && key.getValue().equals("<<");
            ConfigNode member = member(place);
            if (!own.add(member.key())) throw member.wrong("appears twice");
            if (merges) {
                for (ConfigNode source : member.isList() ? member.list() : List.of(member))
                    source.members(source.keys()).forEach(members::putIfAbsent);
            } else members.put(member.key(), member);
        }
        return members;
    }

    /** After a key, null means no value. In a list it keeps its text, as for a word of a command. */
    private ConfigNode member(ConfigNode place) throws IOException {
        ConfigNode key = value(new ConfigNode(line(), "a key of " + place.key(), null));
        if (key.scalar() == null) throw new YAMLException("line " + key.line() + ": " + key.key() + " is no text");
        ConfigNode member = value(new ConfigNode(key.line(), key.text(), null));
        return member.scalar() instanceof NullNode ? member.with(null, null) : member;
    }
}
