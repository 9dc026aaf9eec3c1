package systems.kafka.planted;

import java.util.List;
import kit.SeededDefect;

/**
 * What can be broken by {@code --defect NAME}, so that each check of the replicated log can be seen red: settings that servers or clients
 * should not have, or answers falsified on their way. What it breaks: requirements of docs/contracts/log.md#clauses ("9"), or a case ("102").
 */
public enum Defect {
    ELECTION_TAKES_A_MINUTE("4", "followers wait a minute before they elect another leader"),
    TIMEOUTS_SWAPPED("106", "a short election time-out becomes a long one, and a long one short"),
    NODE_FORGETS("21", "a node that starts again has lost its folder"),
    RETURNED_IS_MUTE("14, 22", "a node that was started again names no leader"),
    NODE_DIES("101", "the last node ends by itself, soon after its start"),
    ONE_REPLICA("109, 128", "each partition is on one node only"),
    UNCLEAN_ELECTION("137", "a replica that is behind may lead when no other is left"),
    NEVER_SYNCED("31", "records get to the disk when the system finds time, whatever is asked for"),
    NO_SIZE_LIMIT("134", "the usual limit of a record's size is raised"),

    REFUSED_IN_NEED("27", "once a node was lost, no record is taken"),
    REFUSED("8, 9, 12, 14, 16, 18, 21, 25, 105, 125, 138", "no record is taken"),
    ACKED_UNSENT("9, 26, 39, 104", "every fifth record is acknowledged and never sent"),
    ACKED_ANYWAY("6", "a record that failed is told to be acknowledged"),
    SENT_TWICE("10, 129", "every fifth record is sent twice"),
    SENT_LATE("10, 107, 119, 120", "every fifth record is sent after those that follow it"),
    OTHER_BYTES_SENT("11, 25", "the last byte of a value is changed on its way"),
    LEADER_ACKS_ALONE("6, 122", "the leader acknowledges what no follower has"),
    ACKED_LATE("122", "a client hears of acknowledgements 300 ms late"),
    UNPINNED("6, 135", "clients that are shut in with some nodes find them all"),
    SENDING_PAUSES("127", "after 25 seconds under load, a client sends nothing for 27 seconds"),
    READ_CHANGES("13", "the first read of a record finds another one than later reads"),
    READS_NOTHING("9, 13, 21", "a consumer is given no records"),

    SECOND_CLAIMANT(
            "1, 104, 105, 115, 116, 119, 125, 131", "now and then a node claims to lead in the term that it is in"),
    DEAD_ANSWERS("102, 105", "a dead node answers as it did before"),
    SILENT_IN_NEED("104", "nodes do not answer while another is dead"),
    SILENT_WITHOUT_LEADER("104, 119, 120, 125", "a node that knows of no leader does not answer"),
    NO_LEADER_NAMED("101", "the last node names no leader"),
    CLAIMS_ON("7, 108", "a former leader claims to lead for ever"),
    TERM_HIDDEN("102", "no node tells its term"),
    TERM_STAYS("4, 123", "every node tells the first term for ever"),
    TERM_FALLS("2", "now and then a node tells the term before its own"),
    TERM_FORGOTTEN("130", "once a node was lost, terms begin anew"),
    LEADER_MOVES("17", "once a node was lost, another leader is named, in the next term"),
    LEADER_WANDERS("15, 17, 18, 28", "every twelve seconds another leader is named, in the next term"),
    PARTITION_LEADER_MOVES("17", "partitions are told to be led by a follower"),
    LISTING_DIFFERS("24", "the last node lists no topic"),
    END_TOO_LOW("26", "the end of each partition is told as one less"),

    REPLICA_OTHER_BYTES("12, 14, 21, 105", "every node holds other bytes than were sent, and than other nodes"),
    REPLICA_LACKS_LAST("109, 111, 115, 118, 131, 138", "the last node lacks the last record"),
    REPLICA_REPEATS("12, 14, 21", "every node holds each record twice"),

    ONE_ADDRESS("136", "each node is said to serve clients where the first one does");

    private final String breaks;
    private final String text;

    Defect(String breaks, String text) {
        this.breaks = breaks;
        this.text = text;
    }

    /** All that can be planted in the system of this name. */
    public static List<SeededDefect> all(String system) {
        return SeededDefect.of(system, values(), d -> d.breaks, d -> d.text);
    }
}
