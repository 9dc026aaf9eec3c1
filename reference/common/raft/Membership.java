package common.raft;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The members of the cluster by id. Those that do not vote are learners. A membership is in force as soon as it is in
 * the log, committed or not.
 *
 * @param index that of its entry in the log
 * @param formerVoters not empty while the voters change: a quorum then needs a majority of both sets (§4.3)
 */
public record Membership(long index, Map<String, Member> members, Set<String> voters, Set<String> formerVoters)
        implements Encodable {
    static final Membership NONE = new Membership(0, Map.of(), Set.of(), Set.of());

    static Membership ofFounder(Member founder) {
        return new Membership(1, Map.of(founder.id(), founder), Set.of(founder.id()), Set.of());
    }

    public boolean votes(String id) {
        return voters.contains(id) || formerVoters.contains(id);
    }

    public boolean isJoint() {
        return !formerVoters.isEmpty();
    }

    /** Adds a learner, or replaces the addresses of a member. */
    public Membership with(Member member) {
        Map<String, Member> all = new TreeMap<>(members);
        all.put(member.id(), member);
        return new Membership(index, all, voters, formerVoters);
    }

    /** Begins a change to these voters, which must be members. The other voters leave; other learners stay. */
    public Membership withVoters(Collection<String> ids) {
        return new Membership(index, members, new TreeSet<>(ids), voters);
    }

    /** Begins a change by which this member becomes a voter, too. */
    public Membership promoting(String id) {
        Set<String> ids = new TreeSet<>(voters);
        ids.add(id);
        return withVoters(ids);
    }

    /** The membership that ends this change of voters. */
    Membership afterChange() {
        Map<String, Member> staying = new TreeMap<>(members);
        staying.keySet().removeIf(id -> formerVoters.contains(id) && !voters.contains(id));
        return new Membership(index, staying, voters, Set.of());
    }

    Membership at(long newIndex) {
        return new Membership(newIndex, members, voters, formerVoters);
    }

    /** The highest value that a quorum has reached. */
    long reachedByQuorum(ToLongFunction<String> valueOf) {
        long reached = reachedByMajority(voters, valueOf);
        return isJoint() ? Math.min(reached, reachedByMajority(formerVoters, valueOf)) : reached;
    }

    private static long reachedByMajority(Set<String> ids, ToLongFunction<String> valueOf) {
        long[] values = new long[ids.size()];
        int count = 0;
        for (String id : ids) values[count++] = valueOf.applyAsLong(id);
        Arrays.sort(values);
        return values[(count - 1) / 2];
    }

    @Override
    public void write(DataOutputStream out) throws IOException {
        out.writeLong(index);
        out.writeInt(members.size());
        for (Member member : members.values()) {
            member.write(out);
            out.writeBoolean(voters.contains(member.id()));
            out.writeBoolean(formerVoters.contains(member.id()));
        }
    }

    static Membership read(DataInputStream in) throws IOException {
        var membership = new Membership(in.readLong(), new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
        for (int left = in.readInt(); left > 0; left--) {
            Member member = Member.read(in);
            membership.members.put(member.id(), member);
            if (in.readBoolean()) membership.voters.add(member.id());
            if (in.readBoolean()) membership.formerVoters.add(member.id());
        }
        return membership;
    }
}
