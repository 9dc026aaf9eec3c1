package probe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The server's own functions that have run and that have not, by package. */
public record FunctionCoverage(List<Part> packages) {
    private static final int PACKAGES_NAMED = 4;

    public record Part(String name, List<String> reached, List<String> unreached) {
        int size() {
            return reached.size() + unreached.size();
        }
    }

    static FunctionCoverage of(Map<String, String> packageOfFunction, Set<String> reached) {
        Map<String, Part> parts = new TreeMap<>();
        new TreeMap<>(packageOfFunction).forEach((function, name) -> {
            Part part = parts.computeIfAbsent(name, _ -> new Part(name, new ArrayList<>(), new ArrayList<>()));
            (reached.contains(function) ? part.reached() : part.unreached()).add(function);
        });
        return new FunctionCoverage(List.copyOf(parts.values()));
    }

    /** The same after these functions have run, too. */
    public FunctionCoverage withReached(Set<String> further) {
        Map<String, String> packageOfFunction = new HashMap<>();
        Set<String> reached = new HashSet<>(further);
        for (Part part : packages) {
            reached.addAll(part.reached());
            Stream.concat(part.reached().stream(), part.unreached().stream())
                    .forEach(function -> packageOfFunction.put(function, part.name()));
        }
        return of(packageOfFunction, reached);
    }

    /** One line with the largest gaps; empty if no node was probed. */
    public String summary() {
        if (packages.isEmpty()) return "";
        int reached = packages.stream().mapToInt(part -> part.reached().size()).sum();
        int all = packages.stream().mapToInt(Part::size).sum();
        String gaps = packages.stream()
                .filter(part -> !part.unreached().isEmpty())
                .sorted(Comparator.comparingInt(part -> -part.unreached().size()))
                .limit(PACKAGES_NAMED)
                .map(part -> part.unreached().size() + " of " + part.size() + " in " + part.name())
                .collect(Collectors.joining(", "));
        return reached + " of " + all + " ran (" + 100 * reached / all + "%)"
                + (gaps.isEmpty() ? "" : "; never ran: " + gaps);
    }
}
