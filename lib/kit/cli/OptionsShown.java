package kit.cli;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kit.Header;
import kit.IngestOptions;
import kit.LoadOptions;
import kit.TestedSystem;
import kit.TestedSystems;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options that {@code --help} shows: of the many that are taken, those that the cases in question heed. */
public record OptionsShown(Set<String> hidden) {
    /** Of a case under load, whichever its system. */
    private static final String LOAD = "load";

    /** For one case. */
    public static OptionsShown of(Header header) {
        return of(TestedSystems.of(header).stream().toList(), header.tags().contains(LOAD));
    }

    /** @param systems whose options are shown; @param load whether those of loads are */
    public static OptionsShown of(List<TestedSystem> systems, boolean load) {
        Set<String> hidden = new HashSet<>();
        TestedSystems.all().forEach(s -> hidden.addAll(s.flags()));
        if (!load) List.of(new LoadOptions(), new IngestOptions()).forEach(options -> hidden.addAll(flagsOf(options)));
        systems.forEach(s -> hidden.removeAll(s.flags()));
        return new OptionsShown(hidden);
    }

    /** Names of all options that an object with fields for picocli has. */
    public static Set<String> flagsOf(Object options) {
        return CommandSpec.forAnnotatedObject(options).optionsMap().keySet();
    }

    /** Hides them; the command line takes them all the same. */
    public CommandLine in(CommandLine cli) {
        CommandSpec spec = cli.getCommandSpec();
        for (OptionSpec option : List.copyOf(spec.options())) {
            if (!hidden.contains(option.longestName())) continue;
            spec.remove(option);
            spec.add(OptionSpec.builder(option).hidden(true).build());
        }
        return cli;
    }
}
