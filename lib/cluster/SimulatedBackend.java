package cluster;

import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import kit.Unchecked;
import kit.simulated.Simulator;

/** The disks of a simulated case. The simulator follows the calls in their folders, and answers their commands. */
final class SimulatedBackend implements DiskBackend {
    private static final String SERVICE = "disk ";

    /** The simulator's number for each disk, by its name. */
    private final Map<String, String> numbers = new LinkedHashMap<>();

    SimulatedBackend(Collection<Path> folders, DiskMode mode) {
        for (Path folder : folders) {
            String name = folder.getFileName().toString();
            Path real = Unchecked.get("cannot find " + folder, folder::toRealPath);
            numbers.put(name, Simulator.ask(SERVICE + "mount " + real));
            if (mode != DiskMode.DEFAULT) ask(mode + " " + name);
        }
    }

    @Override
    public String ask(String command) {
        String[] words = command.split(" ", 3);
        words[1] = numbers.get(words[1]);
        return Simulator.ask(SERVICE + String.join(" ", words));
    }

    /** A failure of these disks ends the whole simulation. */
    @Override
    public void requireWorking() {}

    @Override
    public void close() {
        numbers.keySet().forEach(name -> ask("unmount " + name));
    }
}
