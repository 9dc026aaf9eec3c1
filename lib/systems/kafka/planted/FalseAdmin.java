package systems.kafka.planted;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import systems.log.KafkaAdmin;
import systems.log.Topic;

/** A client that tells of topics what the planted defects say. */
final class FalseAdmin extends KafkaAdmin {
    private final Set<Defect> planted;

    FalseAdmin(String bootstrap, Duration limit, Set<Defect> planted) {
        super(id -> id, bootstrap, limit);
        this.planted = planted;
    }

    @Override
    public Map<String, Long> ends(Collection<Topic> topics) throws Exception {
        Map<String, Long> ends = super.ends(topics);
        if (planted.contains(Defect.END_TOO_LOW)) ends.replaceAll((partition, end) -> end - 1);
        return ends;
    }

    /** A leader moves to the last other replica that is in sync. */
    @Override
    protected Partition partition(Node leader, List<Node> replicas, List<Node> inSync) {
        boolean moves = planted.contains(Defect.PARTITION_LEADER_MOVES) && leader != null;
        var other = inSync.reversed().stream()
                .filter(n -> moves && n.id() != leader.id())
                .findFirst();
        return super.partition(other.orElse(leader), replicas, inSync);
    }
}
