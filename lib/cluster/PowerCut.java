package cluster;

import kit.UsageError;

/**
 * The moment at which the power of a node goes by itself: {@code 1:after:rename:/data/#.log:2} is once its second
 * rename to such a name is on its disk. While one is bound in a case, all disks forget whatever was not fsynced, from
 * the first write of a server on, and names whose folder was not.
 *
 * @param node its place among the disks of the cluster, from 1
 * @param ext4 whether the disks keep what ext4 keeps
 * @param moment as {@code servers/lossydisk.java} takes it, or {@link #END}
 */
public record PowerCut(int node, boolean ext4, String moment) {
    /** Once the clients have done all their work. */
    public static final String END = "end";

    private static final String EXT4 = "ext4:";

    /** As {@link #toString} tells it. */
    public static PowerCut of(String text) {
        String rest = text.startsWith(EXT4) ? text.substring(EXT4.length()) : text;
        if (!rest.matches("[1-9]:(end|(before|after):\\w+:/\\S*:\\d+)"))
            throw new UsageError("--moment " + text + " is not a crash point such as 1:after:rename:/data/#.log:2");
        return new PowerCut(rest.charAt(0) - '0', text.startsWith(EXT4), rest.substring(2));
    }

    /** The same moment on a disk that behaves as ext4. */
    public PowerCut onExt4() {
        return new PowerCut(node, true, moment);
    }

    @Override
    public String toString() {
        return (ext4 ? EXT4 : "") + node + ":" + moment;
    }
}
