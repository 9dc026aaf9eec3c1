//DEPS org.jgroups:jgroups-raft:1.1.6.Final
//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jgroups.JChannel;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** A deposed leader never learns the newer term, and three connected members take no write. No socket is opened. */
public class RaftStaleLeaderStays {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration HEAD_START = Duration.ofSeconds(7);
    private static final String STACK = """
        <config xmlns="urn:org:jgroups">
            <SHARED_LOOPBACK bind_addr="127.0.0.1" diag.enabled="false"/>
            <DISCARD/>
            <SHARED_LOOPBACK_PING/>
            <MERGE3 min_interval="1000" max_interval="3000"/>
            <FD_ALL3 timeout="10000" interval="1000"/>
            <VERIFY_SUSPECT2/>
            <pbcast.NAKACK2 use_mcast_xmit="false"/>
            <UNICAST3/>
            <pbcast.STABLE/>
            <raft.NO_DUPES/>
            <pbcast.GMS print_local_addr="false"/>
            <raft.ELECTION/>
            <raft.RAFT members="A,B,C" raft_id="NAME" log_class="org.jgroups.protocols.raft.FileBasedLog"/>
            <raft.REDIRECT/>
        </config>
        """;

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("jgroups-raft-higher-term");
        int exitCode;
        try {
            System.out.println("control: B stays up");
            if (!recovers(folder, false)) throw new TimeoutException("the control takes no write");
            System.out.println("test: B is down when the network heals");
            exitCode = recovers(folder, true) ? 0 : 1;
        } catch (Exception | Error e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean recovers(Path folder, boolean restartsB) throws Exception {
        Path logs = Files.createTempDirectory(folder, "logs");
        Member a = Member.start("A", logs);
        Member b = Member.start("B", logs);
        await("A leads", a.raft()::isLeader);
        Member c = Member.start("C", logs);
        // Addresses are random, and the lower one coordinates after a merge. The bug needs that to be A.
        if (a.channel().getAddress().compareTo(c.channel().getAddress()) > 0) {
            for (Member member : List.of(c, b, a)) member.channel().close();
            return recovers(folder, restartsB);
        }
        await("the first write", a::takesWrite);
        await("B has that write", () -> b.raft().lastAppended() == a.raft().lastAppended());

        // One direction fails first, so B and C give up on A well before A would give up on them.
        a.network().setDownDiscardRate(1);
        Thread.sleep(HEAD_START);
        a.network().setUpDiscardRate(1);
        await("C follows B", () -> b.channel().getAddress().equals(c.raft().leader()));
        if (restartsB) {
            b.channel().close();
            await("C has no leader", () -> c.raft().leader() == null);
        }
        if (!a.raft().isLeader()) throw new IllegalStateException("A has noticed the partition");
        a.network().setDownDiscardRate(0).setUpDiscardRate(0);
        await("A and C merge", () -> a.channel().getView().equals(c.channel().getView()));

        List<Member> all = List.of(a, restartsB ? Member.start("B", logs) : b, c);
        await("a full view", () -> all.stream().allMatch(Member::seesAll));
        boolean served = becomesTrue(() -> all.stream().anyMatch(Member::takesWrite));
        for (Member member : all) System.out.println("  " + member);
        System.out.println(served ? "  a write succeeds" : "  no write succeeds in " + PATIENCE.toSeconds() + " s");
        for (Member member : all) member.channel().close();
        return served;
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException, TimeoutException {
        if (!becomesTrue(condition)) throw new TimeoutException("waited until: " + what);
    }

    private static boolean becomesTrue(BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < PATIENCE.toNanos()) {
            if (condition.getAsBoolean()) return true;
            Thread.sleep(200);
        }
        return false;
    }

    private record Member(JChannel channel, ReplicatedStateMachine<String, String> map) {
        static Member start(String name, Path logs) throws Exception {
            byte[] stack = STACK.replace("NAME", name).getBytes(UTF_8);
            var channel = new JChannel(new ByteArrayInputStream(stack)).name(name);
            var member = new Member(channel, new ReplicatedStateMachine<String, String>(channel).timeout(3000));
            member.raft().logDir(logs.toString());
            channel.connect("map");
            return member;
        }

        RAFT raft() {
            return channel.getProtocolStack().findProtocol(RAFT.class);
        }

        DISCARD network() {
            return channel.getProtocolStack().findProtocol(DISCARD.class);
        }

        boolean seesAll() {
            return channel.getView().size() == 3;
        }

        boolean takesWrite() {
            try {
                map.put("key", "value");
                return true;
            } catch (Exception refusedOrTimedOut) {
                return false;
            }
        }

        @Override
        public String toString() {
            return "%s: term %d, leader %s, view %s"
                    .formatted(
                            channel.name(),
                            raft().currentTerm(),
                            raft().leader(),
                            channel.getView().getMembers());
        }
    }
}
