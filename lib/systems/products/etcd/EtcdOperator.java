package systems.products.etcd;

import hunt.AdminAction;
import hunt.UnavailableAction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kit.Leftovers;
import kit.text.Json;
import systems.kv.Reconfiguration;

/** What a hunt does to an etcd cluster as its operator. */
record EtcdOperator(EtcdDriver driver, List<Integer> ids) implements Reconfiguration {
    Map<String, AdminAction> actions() {
        return Map.of(
                "compact", (node, _) -> compact(node),
                "defragment", (node, _) -> driver.operate(node, "maintenance/defragment", Map.of()),
                "transfer-leader", UnavailableAction.below(2, ids.size(), AdminAction.transfer(ids, this::transfer)));
    }

    private void transfer(int to, int leader) throws Exception {
        driver.operate(
                leader,
                "maintenance/transfer-leadership",
                Map.of("targetID", memberId(leader, to).orElseThrow()));
    }

    private void compact(int node) throws IOException {
        driver.operate(
                node,
                "kv/compaction",
                Map.of(
                        "revision",
                        driver.operate(node, "maintenance/status", Map.of()).at("/header/revision")));
    }

    /** The read makes the list current: before 3.5 a node lists what it has applied. */
    private Optional<String> memberId(int via, int node) throws Exception {
        driver.operate(via, "kv/range", EtcdDriver.key("barrier"));
        return Json.values(driver.memberList(via))
                .filter(member -> member.at("/peerURLs/0").asText().equals(driver.peerUrl(node)))
                .map(member -> member.path("ID").asText())
                .findFirst();
    }

    @Override
    public Set<String> voters(int via) {
        return Json.values(driver.memberList(via))
                .map(member -> member.path("ID").asText())
                .collect(Collectors.toSet());
    }

    @Override
    public boolean reusesIds() {
        return false;
    }

    @Override
    public void remove(int via, int node) throws Exception {
        Optional<String> id = memberId(via, node);
        if (id.isPresent()) driver.operate(via, "cluster/member/remove", Map.of("ID", id.get()));
    }

    /** A new member has a new id, and starts without data. */
    @Override
    public void add(int via, int node) throws Exception {
        boolean listed = Json.values(driver.memberList(via))
                .anyMatch(member ->
                        !member.has("name") && member.at("/peerURLs/0").asText().equals(driver.peerUrl(node)));
        if (!listed) driver.operate(via, "cluster/member/add", Map.of("peerURLs", List.of(driver.peerUrl(node))));
        List<String> peers = Json.values(driver.memberList(via))
                .map(member -> member.at("/peerURLs/0").asText())
                .toList();
        if (!peers.contains(driver.peerUrl(node))) throw new IOException("node " + via + " does not list it yet");
        String members = ids.stream()
                .filter(id -> peers.contains(driver.peerUrl(id)))
                .map(id -> "n" + id + "=" + driver.peerUrl(id))
                .collect(Collectors.joining(","));
        Leftovers.deleteTree(driver.dataFolder(node));
        List<String> line = new ArrayList<>(driver.process(node).command());
        line.set(line.indexOf("--initial-cluster-state") + 1, "existing");
        line.set(line.indexOf("--initial-cluster") + 1, members);
        driver.process(node).becomes(line);
    }
}
