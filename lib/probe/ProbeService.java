package probe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import kit.simulated.Simulator;
import org.apache.commons.lang3.StringUtils;
import trace.Program;
import trace.TraceListener;

/**
 * Runs the native probes of a simulated case in the simulator, on the tracer's thread. A request has a verb, the number
 * of a catalog, table or probe, and perhaps an argument. Replies are in a fixed order, since they are part of the run.
 */
public final class ProbeService {
    public static final String NAME = "probe";
    /** A program that starts with this variable has the probe of that number, and so do its descendants. */
    public static final String VARIABLE = "CASEBOOK_SIMULATED_PROBE";

    private final ElfImages images;
    private final Map<String, Catalog> catalogs = new HashMap<>();
    private final Map<String, HostedProbe> probes = new HashMap<>();
    private final Map<String, ElfImage> tables = new HashMap<>();
    private final Map<ElfImage, String> tableNumbers = new HashMap<>();
    private long lastNumber;

    /** The operator turns a simulated path into one of this JVM. */
    public ProbeService(UnaryOperator<Path> files) {
        images = ElfImages.ofSimulation(files);
    }

    /** A copy of its catalogs and tables, for the runs from a checkpoint. */
    public ProbeService save() {
        var copy = new ProbeService(UnaryOperator.identity());
        copy.continueFrom(this);
        return copy;
    }

    /** Takes over the catalogs and tables of a service without probes, which stays unchanged. */
    public void continueFrom(ProbeService earlier) {
        images.addAll(earlier.images);
        tables.putAll(earlier.tables);
        tableNumbers.putAll(earlier.tableNumbers);
        lastNumber = earlier.lastNumber;
        earlier.catalogs.forEach((number, catalog) -> {
            catalogs.put(number, new Catalog(images));
            catalogs.get(number).reached.addAll(catalog.reached);
        });
    }

    /** The entry of a function in any program, with or without a probe. */
    public OptionalLong addressOf(Program program, String function) throws IOException {
        List<AddressSpace.Mapping> loaded = new AddressSpace(program, new Catalog(images)).scan();
        return loaded.stream()
                .flatMapToLong(it -> it.image().entriesOf(function).stream().mapToLong(it::addressOf))
                .findFirst();
    }

    /** The sites of a program that has just been loaded. Empty if it has no code of its own, as an interpreter. */
    public Optional<CodeSites.Loaded> sitesOf(Program program) throws IOException {
        return new AddressSpace(program, new Catalog(images))
                .scan().stream()
                        .filter(it -> !it.image().ownFunctions().isEmpty())
                        .map(it -> new CodeSites.Loaded(it, images.fileOf(it.image())))
                        .filter(CodeSites.Loaded::hasSites)
                        .findFirst();
    }

    public boolean hasProbes() {
        return !probes.isEmpty();
    }

    public HostedProbe probe(String number) {
        return find(probes, number);
    }

    /** Sends a request from inside the simulation. */
    static String ask(String... words) {
        return Simulator.ask(NAME + " " + String.join(" ", words));
    }

    /** The listener for the programs that have this value of the {@link #VARIABLE}. */
    public Optional<TraceListener> listener(String number) {
        return Optional.ofNullable(probes.get(number)).map(probe -> probe.listener);
    }

    public String answer(String verb, String arguments) {
        String number = StringUtils.substringBefore(arguments, " ");
        String argument = StringUtils.substringAfter(arguments, " ");
        return switch (verb) {
            case "catalog" -> add(catalogs, new Catalog(images));
            case "sample" -> sampleCoverage(find(catalogs, number), Long.parseLong(argument));
            case "open" -> add(probes, new HostedProbe(find(catalogs, number)));
            case "tables" -> tablesOf(find(probes, number));
            case "functions" -> functionsOf(find(tables, number));
            case "source" -> images.source(find(tables, number), argument).orElse("");
            case "events" -> find(probes, number).takeEvents();
            default -> control(verb, number, argument);
        };
    }

    private static String sampleCoverage(Catalog catalog, long seed) {
        catalog.coverageSample = Optional.of(new SplittableRandom(seed));
        return "";
    }

    private String control(String verb, String number, String argument) {
        HostedProbe probe = find(probes, number);
        switch (verb) {
            case "watch" -> probe.listener.watch(argument.lines().toList());
            case "break" -> probe.breakAt(Integer.parseInt(argument));
            case "arm" -> probe.arm(argument);
            case "release" -> probe.release();
            case "close" -> probes.remove(number).release();
            default -> throw new IllegalArgumentException("the probes have no command " + verb);
        }
        return "";
    }

    private <T> String add(Map<String, T> known, T added) {
        String number = String.valueOf(++lastNumber);
        known.put(number, added);
        return number;
    }

    private static <T> T find(Map<String, T> known, String number) {
        if (!known.containsKey(number)) throw new IllegalArgumentException("the probes have no number " + number);
        return known.get(number);
    }

    private String tablesOf(HostedProbe probe) {
        return probe.listener.ownImages().stream()
                .map(image -> tableNumbers.computeIfAbsent(image, it -> add(tables, it)))
                .collect(Collectors.joining("\n"));
    }

    /** A line has a name. For an own function, it also says whether that is the project's, and gives its package. */
    private static String functionsOf(ElfImage image) {
        Map<String, String> own = image.ownFunctions();
        return image.entriesBetween(0, Integer.MAX_VALUE).stream()
                .map(ElfImage.Entry::function)
                .map(name -> own.containsKey(name) ? name + " " + image.isOfProject(name) + " " + own.get(name) : name)
                .collect(Collectors.joining("\n"));
    }
}
