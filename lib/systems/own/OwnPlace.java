package systems.own;

import cluster.Program;
import driver.Certificate;
import driver.Place;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.ChildProcess;
import kit.ClassPath;

/** The addresses and the folder of a local node. @param detours addresses in place of ports, by their names */
record OwnPlace(Case c, int id, Path folder, Path hosts, String libraries, OwnNodes all, Map<String, String> detours)
        implements Place {
    /** This place for a client that reaches one of its ports by another address. */
    Place by(String port, String address) {
        return new OwnPlace(c, id, folder, hosts, libraries, all, Map.of(port, address));
    }

    @Override
    public Place member(int other) {
        return all.place(other);
    }

    @Override
    public String program(String usual) {
        return c.options()
                .binary()
                .map(file -> "" + Program.executable("--binary", file))
                .orElse(usual);
    }

    @Override
    public List<String> java() {
        return List.of(ChildProcess.OWN_JAVA, "-cp", ClassPath.of(libraries, ClassPath.OWN));
    }

    @Override
    public String at(String port) {
        if (!all.ports.containsKey(port))
            throw new IllegalArgumentException("at(\"" + port + "\"): ports() has " + all.ports.keySet());
        return detours.getOrDefault(port, all.ports.get(port).at(id));
    }

    @Override
    public String peer(int other, String port) {
        if (!all.peers.containsKey(port))
            throw new IllegalArgumentException(
                    "peer(" + other + ", \"" + port + "\"): peerPorts() has " + all.peers.keySet());
        return all.peers.get(port).told(id, other);
    }

    @Override
    public Certificate certificate() {
        return all.certificate(id);
    }

    @Override
    public String secret(String variable) {
        return c.options().secret(variable);
    }
}
