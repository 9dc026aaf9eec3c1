package deploy;

import java.util.Collection;
import java.util.List;

/**
 * Nodes that are added to a deployment together, and so can be given each other's addresses.
 *
 * @param prefix of the names of their links
 * @param expectedSize the size that the case counts on; a cluster that runs already may have another
 */
public record NodeGroup(String prefix, List<Member> members, int expectedSize) {
    /** The role of nodes that are all alike. */
    public static final String NODE = "node";

    public record Member(int id, String name, String role) {}

    public NodeGroup(List<Member> members) {
        this("", members, members.size());
    }

    /** Nodes that are called {@code n1}, {@code n2} and so on after the prefix. */
    public static NodeGroup numbered(String prefix, Collection<Integer> ids) {
        return new NodeGroup(
                prefix,
                ids.stream().map(id -> new Member(id, prefix + "n" + id, NODE)).toList(),
                ids.size());
    }

    public NodeGroup expecting(int size) {
        return new NodeGroup(prefix, members, size);
    }

    public List<Integer> ids() {
        return members.stream().map(Member::id).toList();
    }

    public String name(int id) {
        return members.get(ids().indexOf(id)).name();
    }
}
