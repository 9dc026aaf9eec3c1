package systems.own;

import driver.LogServer;
import driver.Place;
import driver.Told;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A {@link TinyStore} as a log: a record is a value whose key ends with its place. */
public class TinyLogDriver implements LogServer {
    private final TinyNodes nodes;
    private final UnaryOperator<Long> told;

    public TinyLogDriver(String flaw) {
        nodes = new TinyNodes(flaw);
        told = flaw.equals("tells-no-place")
                ? place -> Client.NO_PLACE
                : flaw.equals("counts-from-one") ? place -> place + 1 : place -> place;
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.LOCAL_READS);
    }

    @Override
    public List<String> command(Place node, List<Integer> members) {
        return nodes.command(node, members);
    }

    @Override
    public void afterStart(Place node, List<Integer> members) throws IOException {
        nodes.afterStart(node);
    }

    @Override
    public Told tell(Place node) throws IOException {
        return nodes.tell(node);
    }

    @Override
    public Client connect(Place node) throws IOException {
        return new Session(nodes.line(node), told);
    }

    private record Session(TinyNodes.Line line, UnaryOperator<Long> told) implements Client {
        @Override
        public long append(String log, byte[] record) throws IOException {
            return told.apply(Long.parseLong(
                    line.ask("APPEND " + log + " x" + HexFormat.of().formatHex(record))));
        }

        @Override
        public List<byte[]> read(String log, long from) throws IOException {
            List<byte[]> found = new ArrayList<>();
            for (String said = line.ask("GET " + log + "@" + from);
                    !said.equals("-");
                    said = line.ask("GET " + log + "@" + (from + found.size())))
                found.add(HexFormat.of().parseHex(said.substring(1)));
            return found;
        }

        @Override
        public List<byte[]> readLocally(String log, long from) throws IOException {
            return read(log, from);
        }

        @Override
        public void close() throws IOException {
            line.close();
        }
    }
}
