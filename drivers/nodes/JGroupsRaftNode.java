import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInput;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Logger;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;
import org.jgroups.util.ExtendedUUID;

/** The process of one member: it serves the library's replicated map to clients. */
public final class JGroupsRaftNode extends ReplicatedStateMachine<String, String> {
    static final String OK = "ok";
    static final String NO_LEADER = "no-leader";
    private static final Logger LOG = Logger.getLogger("node");
    private static final int REQUEST_TIMEOUT_MS = 4000;
    private static final int REJOIN_PAUSE_MS = 200;

    private final RAFT protocol;

    private JGroupsRaftNode(Path stack) throws Exception {
        super(new JChannel(stack.toString()));
        protocol = channel().getProtocolStack().findProtocol(RAFT.class);
        protocol.logDir(stack.getParent().toString()).logUseFsync(Boolean.getBoolean("logUseFsync"));
        protocol.addRoleListener(role -> LOG.info(role + " in view " + channel().getView() + ": " + protocol));
        channel().name(protocol.raftId());
        timeout(REQUEST_TIMEOUT_MS);
    }

    /** Takes the file of the protocol stack, beside which the log is kept, and the host and port for clients. */
    public static void main(String[] args) {
        try {
            JGroupsRaftNode node = join(Path.of(args[0]));
            Runtime.getRuntime().addShutdownHook(new Thread(node.channel()::close));
            WordSocket.serve(new InetSocketAddress(args[1], Integer.parseInt(args[2])), node::answer);
        } catch (Exception e) {
            Thread main = Thread.currentThread();
            main.getUncaughtExceptionHandler().uncaughtException(main, e);
            System.exit(1); // the threads of the channel would keep the process alive
        }
    }

    /** The group refuses a restarted member until it has noticed the end of the earlier process. */
    private static JGroupsRaftNode join(Path stack) throws Exception {
        while (true) {
            var node = new JGroupsRaftNode(stack);
            try {
                node.channel().connect("map");
                return node;
            } catch (Exception e) {
                if (!isRefusal(e)) throw e;
                LOG.info("not admitted yet: " + e);
                node.channel().close();
                Thread.sleep(REJOIN_PAUSE_MS);
            }
        }
    }

    private static boolean isRefusal(Throwable error) {
        return error != null && (error instanceof SecurityException || isRefusal(error.getCause()));
    }

    /**
     * Checks that recovery can go on from the snapshot. Without the check, such a member would join and never apply
     * another write, which looks like any other loss of writes.
     */
    @Override
    public void readContentFrom(DataInput snapshot) throws Exception {
        super.readContentFrom(snapshot);
        long first = protocol.log().firstAppended();
        if (protocol.commitIndex() + 1 < first)
            throw new IllegalStateException(
                    "commit index " + protocol.commitIndex() + " is before the log, which begins at " + first);
    }

    private List<String> answer(List<String> request) {
        try {
            return switch (request.getFirst()) {
                case "status" -> List.of(OK, leaderId(), "" + protocol.commitIndex());
                case "get-locally" -> reply(getLocally(request.get(1)));
                default -> protocol.leader() == null ? List.of(NO_LEADER) : reply(askLeader(request));
            };
        } catch (Exception e) {
            return List.of("error", e.toString());
        }
    }

    private String askLeader(List<String> request) throws Exception {
        return switch (request.getFirst()) {
            case "put" -> put(request.get(1), request.get(2));
            case "get" -> get(request.get(1));
            case "remove" -> remove(request.get(1));
            default -> throw new IllegalArgumentException("unknown request " + request.getFirst());
        };
    }

    private static List<String> reply(String value) {
        return value == null ? List.of(OK) : List.of(OK, value);
    }

    private String getLocally(String key) {
        synchronized (map) {
            return map.get(key);
        }
    }

    private String leaderId() {
        return protocol.leader() instanceof ExtendedUUID leader ? new String(leader.get(RAFT.raft_id_key), UTF_8) : "";
    }
}
