package runner.commands;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kit.HuntOptions;
import kit.Options;
import kit.Repository;
import kit.TestedSystem;
import kit.cli.Commands;
import kit.cli.OptionGroup;
import kit.cli.OptionList;
import kit.cli.OptionsShown;
import kit.cli.SystemNames;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import runner.RunCommand;

/** The page of {@code casebook help SYSTEM}: its cases, its targets, and the options of its products. */
record SystemHelp(TestedSystem system) {
    CommandLine page(boolean all) {
        CommandLine parser = Commands.parser(new RunCommand(), "run_all.java");
        String name = SystemNames.documented(system.name());
        parser.getCommandSpec()
                .usageMessage()
                .description(
                        "Cases " + system.numbers().from() + "-"
                                + system.numbers().to() + ": " + system.kind() + ".",
                        "Targets: " + String.join(", ", system.targets(Repository.find())) + ".")
                .footer(
                        "  ${ROOT-COMMAND-NAME} run --system " + name,
                        "",
                        "All options: ${ROOT-COMMAND-NAME} help --all " + name);
        if (all) return OptionsShown.of(List.of(system), List.of()).in(parser);
        OptionList.show(parser, mainOptions(parser.getCommandSpec()));
        return parser;
    }

    /** The options of products come first, since no other short help shows them. */
    private List<String> mainOptions(CommandSpec spec) {
        Set<String> flags = new HashSet<>(OptionsShown.usedBy(system));
        flags.removeAll(HuntOptions.flagsAnd(Set.of()));
        flags.add("--target");
        if (system.takesBinary(new Options())) flags.add("--binary");
        if (system.driverKind().isPresent()) flags.add("--driver");
        return spec.options().stream()
                .filter(option -> flags.contains(option.longestName()))
                .sorted(Comparator.comparing(option -> !OptionGroup.of(option).isForProduct()))
                .limit(OptionList.MAX_MAIN_OPTIONS)
                .map(OptionSpec::longestName)
                .toList();
    }
}
