//DEPS org.jgroups:jgroups-raft:1.1.4.Final
//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.util.concurrent.TimeoutException;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** A member that has missed entries gets none while a client writes five times a second. Idling is the control. */
public class RaftNoCatchUpUnderLoad {
    private static final int PAUSE_MS = 200;
    private static final int ROUNDS = 150;
    private static final String STACK = """
        <config xmlns="urn:org:jgroups">
            <SHARED_LOOPBACK bind_addr="127.0.0.1" diag.enabled="false"/>
            <SHARED_LOOPBACK_PING/>
            <pbcast.NAKACK2/>
            <UNICAST3/>
            <pbcast.STABLE/>
            <pbcast.GMS print_local_addr="false"/>
            <raft.ELECTION/>
            <raft.RAFT members="A,B,C" raft_id="NAME" log_class="org.jgroups.protocols.raft.InMemoryLog"/>
            <raft.REDIRECT/>
        </config>
        """;

    public static void main(String[] args) {
        try {
            System.exit(showsBug() ? 1 : 0);
        } catch (Exception e) {
            System.err.println("no result: " + e);
            System.exit(2);
        }
    }

    private static boolean showsBug() throws Exception {
        var first = create("A");
        var late = create("C");
        first.channel().connect("map");
        create("B").channel().connect("map");
        for (int i = 0; i < ROUNDS && raft(first).leader() == null; i++) Thread.sleep(PAUSE_MS);
        for (int i = 0; i < 10; i++) first.put("key", "early");

        late.channel().connect("map");
        for (int i = 0; i < ROUNDS; i++) {
            first.put("key", "late");
            Thread.sleep(PAUSE_MS);
        }
        long committed = raft(first).commitIndex();
        long underLoad = raft(late).lastAppended();
        System.out.println("after 30 s of writes, C has " + underLoad + " of " + committed + " entries");

        for (int i = 0; i < ROUNDS && raft(late).lastAppended() < committed; i++) Thread.sleep(PAUSE_MS);
        if (raft(late).lastAppended() < committed) throw new TimeoutException("C stays behind without writes, too");
        System.out.println("without writes, it catches up");
        return underLoad < 10;
    }

    private static ReplicatedStateMachine<String, String> create(String name) throws Exception {
        byte[] stack = STACK.replace("NAME", name).getBytes(UTF_8);
        var channel = new JChannel(new ByteArrayInputStream(stack)).name(name);
        return new ReplicatedStateMachine<String, String>(channel).timeout(10_000);
    }

    private static RAFT raft(ReplicatedStateMachine<String, String> member) {
        return member.channel().getProtocolStack().findProtocol(RAFT.class);
    }
}
