package common.raft;

import static common.raft.TestCluster.LIMIT;
import static common.raft.TestCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Elections, commits, reads, changes of members and snapshots among several members. */
class RaftClusterTest {
    private static final int SNAPSHOT_ENTRIES = 20;
    private static final Duration BRIEFLY = Duration.ofMillis(300);

    private TestCluster cluster;

    @BeforeEach
    void create(@TempDir Path folder) {
        cluster = new TestCluster(folder, SNAPSHOT_ENTRIES);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theFounderLeadsAtOnceAndFoundsOnlyOnce() throws IOException {
        cluster.found("a");
        assertThat(cluster.get("a").propose("x".getBytes(UTF_8), LIMIT), is(1));
        assertThat(cluster.get("a").found(TestCluster.member("a")), is(false));
        assertThat(cluster.applied("a"), contains("x"));
    }

    @Test
    void aStoppedLeaderIsReplaced() throws IOException {
        String old = cluster.threeVoters();
        cluster.write("before");
        cluster.stop(old);
        cluster.write("after");
        for (String id : cluster.others(old)) cluster.awaitApplied(id, List.of("before", "after"));
    }

    @Test
    void anIsolatedLeaderServesNothingAndLosesItsEntry() throws IOException {
        String old = cluster.threeVoters();
        Raft<Integer> raft = cluster.get(old);
        raft.confirmLeadership(LIMIT);
        cluster.isolated.add(old);
        assertThrows(RaftException.class, () -> raft.confirmLeadership(BRIEFLY));
        assertThrows(RaftException.class, () -> raft.propose("lost".getBytes(UTF_8), BRIEFLY));
        await("it steps down", () -> raft.role() != Status.Role.LEADER);
        cluster.write("kept");
        cluster.isolated.clear();
        cluster.awaitApplied(old, List.of("kept"));
    }

    @Test
    void anIsolatedFollowerDoesNotRaiseItsTerm() throws IOException {
        String leader = cluster.threeVoters();
        String id = cluster.others(leader).getFirst();
        cluster.write("x");
        cluster.awaitApplied(id, List.of("x"));
        cluster.isolated.add(id);
        long term = cluster.get(id).status().term();
        await("it asks for votes", () -> cluster.get(id).status().leader().isEmpty());
        assertThat(cluster.get(id).status().term(), is(term));
    }

    @Test
    void aRestartedMemberAppliesItsCommitsWithoutAQuorum() throws IOException {
        cluster.threeVoters();
        cluster.write("x");
        cluster.awaitApplied("b", List.of("x"));
        cluster.close();
        cluster.start("b");
        assertThat(cluster.applied("b"), contains("x"));
    }

    @Test
    void learnersGetTheLogAndCountForNoQuorum() throws IOException {
        cluster.found("a", "b", "c", "d");
        cluster.get("a").reconfigure(now -> now.withVoters(Set.of("a", "b")), LIMIT);
        cluster.write("x");
        cluster.awaitApplied("d", List.of("x"));
        String leader = cluster.leader();
        cluster.stop(leader.equals("a") ? "b" : "a");
        assertThrows(RaftException.class, () -> cluster.get(leader).propose(new byte[0], BRIEFLY));
        assertThat(cluster.get("d").role(), is(Status.Role.LEARNER));
    }

    @Test
    void aChangeOfVotersNeedsAMajorityOfTheFormerOnes() throws IOException {
        cluster.found("a", "b", "c", "d");
        cluster.get("a").reconfigure(now -> now.withVoters(Set.of("a", "b")), LIMIT);
        cluster.stop("b");
        assertThrows(
                RaftException.class,
                () -> cluster.get("a").reconfigure(now -> now.withVoters(Set.of("a", "c", "d")), BRIEFLY));
    }

    @Test
    void aLeaderThatRemovesItselfIsSucceeded() throws IOException {
        String old = cluster.threeVoters();
        List<String> rest = cluster.others(old);
        cluster.get(old).reconfigure(now -> now.withVoters(rest), LIMIT);
        assertThat(cluster.leader(), is(not(old)));
        cluster.write("x");
        assertThat(cluster.get(cluster.leader()).status().membership().members().keySet(), is(Set.copyOf(rest)));
        assertThat(cluster.applied(old), is(empty()));
    }

    @Test
    void aFollowerCatchesUpByASnapshotAndKeepsIt() throws IOException {
        String away = cluster.others(cluster.threeVoters()).getFirst();
        cluster.stop(away);
        List<String> commands = IntStream.range(0, 2 * SNAPSHOT_ENTRIES)
                .mapToObj(String::valueOf)
                .toList();
        commands.forEach(cluster::write);
        for (String id : cluster.others(away))
            await("a snapshot", () -> cluster.get(id).status().snapshot().index() >= SNAPSHOT_ENTRIES);
        cluster.start(away);
        cluster.awaitApplied(away, commands);
        cluster.close();
        assertThat(cluster.start(away).status().membership().voters(), contains("a", "b", "c"));
        assertThat(cluster.applied(away), is(commands));
    }
}
