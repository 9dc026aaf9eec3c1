package compile.incremental;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The differences between two sets of class files, and the sources that they may affect.
 *
 * <p>Dependencies are taken from the identifiers in a source, because its class files lack some: unused imports,
 * rejected overloads, and names that a new class would shadow. A source <i>reaches</i> the classes that it names, and
 * those that a reached class exposes. It is affected if it
 *
 * <ul>
 *   <li>reaches a class that was added or removed, or whose shape changed;
 *   <li>names a class whose own or inherited visible members changed;
 *   <li>reaches a class with a changed member, and has that member's name; or
 *   <li>names a package that was added or removed.
 * </ul>
 */
final class ApiChanges {
    private final Map<String, byte[]> after;
    private final List<ClassApi> reshaped = new ArrayList<>();
    private final List<ClassApi> withVisibleChange = new ArrayList<>();
    private final List<ClassApi> withChangedMember = new ArrayList<>();
    private final Set<String> memberNames = new HashSet<>();
    private final Set<String> packageNames = new HashSet<>();

    /** Both map internal class names to class files. */
    ApiChanges(Map<String, byte[]> before, Map<String, byte[]> after) {
        this.after = after;
        for (String name : union(before.keySet(), after.keySet())) {
            if (!Arrays.equals(before.get(name), after.get(name))) compare(api(before.get(name)), api(after.get(name)));
        }
        Set<String> oldPackages = packages(before);
        Set<String> newPackages = packages(after);
        for (String name : union(oldPackages, newPackages)) {
            if (oldPackages.contains(name) != newPackages.contains(name)) packageNames.addAll(List.of(name.split("/")));
        }
    }

    private void compare(Optional<ClassApi> old, Optional<ClassApi> current) {
        if (old.isEmpty() || current.isEmpty() || !old.get().hasSameShape(current.get())) {
            old.ifPresent(reshaped::add);
            current.ifPresent(reshaped::add);
            return;
        }
        if (!old.get().hasSameVisibleMembers(current.get())) withVisibleChange.add(current.get());
        Set<String> changed = old.get().changedMembers(current.get());
        if (!changed.isEmpty()) withChangedMember.add(current.get());
        memberNames.addAll(changed);
    }

    boolean isEmpty() {
        return reshaped.isEmpty() && withVisibleChange.isEmpty() && withChangedMember.isEmpty();
    }

    List<SourceFile> affected(Collection<SourceFile> candidates) {
        if (isEmpty() || candidates.isEmpty()) return List.of();
        List<ClassApi> classes =
                after.values().stream().flatMap(bytes -> api(bytes).stream()).toList();
        Map<String, List<ClassApi>> exposers = inverse(classes, ClassApi::exposedTypes);
        Set<String> decisive = union(packageNames, closure(reshaped, exposers));
        decisive.addAll(closure(withVisibleChange, inverse(classes, ClassApi::supertypes)));
        Set<String> leadingToMembers = closure(withChangedMember, exposers);
        return candidates.stream()
                .filter(file ->
                        file.mentions(decisive) || file.mentions(memberNames) && file.mentions(leadingToMembers))
                .toList();
    }

    private static Map<String, List<ClassApi>> inverse(
            List<ClassApi> classes, Function<ClassApi, Collection<String>> edges) {
        Map<String, List<ClassApi>> inverse = new HashMap<>();
        for (ClassApi from : classes) {
            for (String to : edges.apply(from)) {
                inverse.computeIfAbsent(to, _ -> new ArrayList<>()).add(from);
            }
        }
        return inverse;
    }

    /** The simple names of these classes and of all that the edges lead to. */
    private static Set<String> closure(List<ClassApi> start, Map<String, List<ClassApi>> edges) {
        Set<ClassApi> found = new HashSet<>();
        Queue<ClassApi> open = new ArrayDeque<>(start);
        while (!open.isEmpty()) {
            ClassApi next = open.remove();
            if (found.add(next)) open.addAll(edges.getOrDefault(next.name(), List.of()));
        }
        return found.stream().map(ClassApi::simpleName).collect(Collectors.toSet());
    }

    private static Optional<ClassApi> api(byte[] classFile) {
        return Optional.ofNullable(classFile).map(ClassApi::new).filter(api -> !api.isLocal());
    }

    private static Set<String> packages(Map<String, byte[]> classes) {
        return classes.keySet().stream().map(MemoryFileManager::packageOf).collect(Collectors.toSet());
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        Set<String> all = new HashSet<>(first);
        all.addAll(second);
        return all;
    }
}
