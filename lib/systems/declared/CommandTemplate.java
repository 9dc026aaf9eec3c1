package systems.declared;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.text.ConfigNode;

/** The folder of {@code template}: executables whose prefixes say when they run, as in an Antithesis test template. */
final class CommandTemplate {
    enum Prefix {
        FIRST,
        PARALLEL_DRIVER,
        SERIAL_DRIVER,
        SINGLETON_DRIVER,
        ANYTIME,
        EVENTUALLY,
        FINALLY;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT) + "_";
        }
    }

    record Command(Prefix prefix, Path file) {
        @Override
        public String toString() {
            return file.getFileName().toString();
        }
    }

    final ConfigNode place;
    private final List<Command> commands = new ArrayList<>();

    CommandTemplate(ConfigNode entry, Path driverFolder) throws IOException {
        place = entry;
        Path folder = driverFolder.resolve(entry.text()).normalize();
        if (!Files.isDirectory(folder)) throw entry.wrong("must be a folder, and " + folder + " is none");
        for (Path file : Leftovers.entries(folder).stream()
                .filter(Files::isRegularFile)
                .sorted()
                .toList()) {
            String name = file.getFileName().toString();
            Optional<Prefix> prefix = Stream.of(Prefix.values())
                    .filter(it -> name.startsWith(it.toString()))
                    .findFirst();
            if (prefix.isPresent() && !Files.isExecutable(file))
                throw entry.wrong("has " + name + ", which needs chmod +x");
            if (prefix.isPresent() && !name.matches("[\\w.-]+"))
                throw entry.wrong("has '" + name + "'; use letters, digits and dashes");
            if (prefix.isEmpty() && Files.isExecutable(file) && !name.startsWith("helper_"))
                throw entry.wrong("has the program " + name + ", which begins with none of " + List.of(Prefix.values())
                        + " or helper_");
            prefix.ifPresent(it -> commands.add(new Command(it, file)));
        }
        if (with(Prefix.PARALLEL_DRIVER, Prefix.SERIAL_DRIVER, Prefix.SINGLETON_DRIVER, Prefix.ANYTIME)
                .isEmpty()) throw entry.wrong("needs a driver or an anytime_ command, such as parallel_driver_write");
    }

    List<Command> with(Prefix... prefixes) {
        return commands.stream()
                .filter(command -> List.of(prefixes).contains(command.prefix))
                .toList();
    }
}
