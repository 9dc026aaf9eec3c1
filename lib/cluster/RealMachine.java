package cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.os.Namespaces;

/** This machine, or a host of a private network, which these words before a command enter. Internal. */
public record RealMachine(List<String> enterHost) implements Machine {
    @Override
    public void prepare(ProcessBuilder program, UnaryOperator<List<String>> withBootId) {
        List<String> line = new ArrayList<>(program.command());
        line.addAll(0, Namespaces.withoutCapabilities());
        program.command(Stream.concat(enterHost.stream(), withBootId.apply(line).stream())
                .toList());
    }

    /** The kernel goes on running, and closes the connections of the killed processes. */
    @Override
    public void powerOff() {}

    @Override
    public ClockControl clockOf(Node node) {
        return new PatchedClocks(node::processes);
    }
}
