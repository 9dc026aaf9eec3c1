package systems.own;

import driver.Place;
import driver.Told;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/** Starts and asks nodes of a {@link TinyStore}, for drivers of any kind; by its own flaw it does one thing wrong itself. */
final class TinyNodes {
    private final ReentrantLock oneForAll = new ReentrantLock();
    private final String flaw;
    private Place first;

    TinyNodes(String flaw) {
        this.flaw = flaw;
    }

    List<String> command(Place node, List<Integer> members) {
        if (node.id() == 1) first = node;
        List<String> line = new ArrayList<>(node.java());
        line.addAll(List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                TinyStore.class.getName(),
                "" + node.id(),
                flaw,
                "" + node.portOf("client")));
        for (int id : members)
            line.add(id + "="
                    + (flaw.equals("round-the-links")
                            ? "127.1." + id + "." + id + ":" + node.peerPortOf(id, "peer")
                            : node.peer(id, "peer")));
        return line;
    }

    /** The store of one flaw does nothing before. */
    void afterStart(Place node) throws IOException {
        if (flaw.equals("never-formed")) throw new IOException("no licence for node " + node.id());
        line(node).ask("FORM");
    }

    Told tell(Place node) throws IOException {
        String[] words =
                line(flaw.equals("asks-another") ? first : node).ask("TELL").split(" ");
        return (words[0].equals("0") ? Told.noLeader() : Told.leader(Integer.parseInt(words[0])))
                .applied(Long.parseLong(words[1]));
    }

    Line line(Place node) throws IOException {
        return new Line(new Socket("127.0.0.1", node.portOf("client")));
    }

    /** A connection to one node. */
    final class Line implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader in;

        private Line(Socket socket) throws IOException {
            this.socket = socket;
            in = new BufferedReader(new InputStreamReader(socket.getInputStream()));
        }

        String ask(String words) throws IOException {
            boolean queues = flaw.equals("clients-wait");
            if (queues) oneForAll.lock();
            try {
                socket.getOutputStream().write((words + "\n").getBytes());
                String said = in.readLine();
                if (said == null || said.startsWith("ERROR")) throw new IOException(said);
                return said;
            } finally {
                if (queues) oneForAll.unlock();
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
