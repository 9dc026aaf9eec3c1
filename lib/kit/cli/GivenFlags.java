package kit.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kit.Header;
import kit.Options;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The flags that a command line gave, each with its value, as words of another one. */
public record GivenFlags(List<Flag> flags) {
    public static final GivenFlags NONE = new GivenFlags(List.of());

    /** The system is the one that it alone concerns, or empty. An assumed flag was not typed. */
    private record Flag(List<String> words, String system, boolean isAssumed) {
        Flag(List<String> words, String system) {
            this(words, system, false);
        }
    }

    /** @param own options of systems by their names; @param except flags that are handed on in another way */
    public static GivenFlags of(ParseResult parsed, Map<String, Object> own, List<String> except) {
        Set<String> common = OptionsShown.flagsOf(new Options());
        Map<String, String> systems = new HashMap<>();
        own.forEach((system, options) -> OptionsShown.flagsOf(options).forEach(name -> systems.put(name, system)));
        List<Flag> flags = new ArrayList<>();
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            String name = option.longestName();
            if (!common.contains(name) && !systems.containsKey(name) || except.contains(name)) continue;
            if (option.arity().max() == 0) flags.add(new Flag(List.of(name), systems.getOrDefault(name, "")));
            else
                option.originalStringValues()
                        .forEach(value -> flags.add(new Flag(List.of(name, value), systems.getOrDefault(name, ""))));
        }
        return new GivenFlags(List.copyOf(flags));
    }

    /** Adds a flag for the cases of one system, which {@link #names} leaves out. */
    public GivenFlags assuming(String system, String flag, String value) {
        return new GivenFlags(Stream.concat(flags.stream(), Stream.of(new Flag(List.of(flag, value), system, true)))
                .toList());
    }

    public GivenFlags without(String name) {
        return new GivenFlags(
                flags.stream().filter(f -> !f.words().getFirst().equals(name)).toList());
    }

    public List<String> names() {
        return flags.stream()
                .filter(f -> !f.isAssumed())
                .map(f -> f.words().getFirst())
                .distinct()
                .toList();
    }

    public List<String> all() {
        return flags.stream().flatMap(f -> f.words().stream()).toList();
    }

    /** The values of a repeated flag keep their order. */
    public List<String> sortedWithout(List<String> except) {
        return flags.stream()
                .map(Flag::words)
                .filter(words -> !except.contains(words.getFirst()))
                .sorted(Comparator.comparing(List::getFirst))
                .flatMap(List::stream)
                .toList();
    }

    /** @param withoutBinary for a case that another system's program does not concern */
    public List<String> of(Header header, boolean withoutBinary) {
        return flags.stream()
                .filter(f -> f.system().isEmpty() || f.system().equals(header.system()))
                .filter(f -> !withoutBinary || !f.words().getFirst().equals("--binary"))
                .flatMap(f -> f.words().stream())
                .toList();
    }
}
