package disk;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Takes lost operations back into one crash. */
final class Restoration {
    private final Disk disk;
    private final Crash crash;
    private final Image left;
    private final Set<Name> names;
    private final Set<WriteBack> writeBacks;
    /** For a crash that is not torn: the step after which each file is written back as a whole. */
    private final Map<Long, Long> lastWrites = new TreeMap<>();

    private long commit;

    Restoration(Disk disk, Crash crash) {
        this.disk = disk;
        this.crash = crash;
        left = disk.after(crash).visible();
        names = new LinkedHashSet<>(crash.names());
        writeBacks = new LinkedHashSet<>(crash.writeBacks());
        commit = crash.commit();
    }

    Crash restore(Collection<Loss> losses) {
        for (Loss loss : losses) {
            var effect = new Effect(disk, loss.step());
            if (!(loss.op() instanceof FileOp.Write)) restoreMetadata(effect);
            if (loss.op() instanceof FileOp.OnInode op && !effect.pages().isEmpty()) restoreData(effect, op.inode());
        }
        lastWrites.forEach((inode, step) -> writeBacks.add(new WriteBack(inode, step, Extents.ALL)));
        CrashKind untorn = writeBacks.isEmpty() ? CrashKind.METADATA : CrashKind.WRITE_BACK;
        return new Crash(
                crash.kind().isTorn() ? crash.kind() : untorn, commit, List.copyOf(names), List.copyOf(writeBacks));
    }

    private void restoreMetadata(Effect effect) {
        if (!crash.isPiecemeal(disk.rules())) commitAfter(effect.step());
        else if (!effect.paths().isEmpty()) names.addAll(effect.names());
        else if (effect.op() instanceof FileOp.Chmod) commitAfter(disk.step());
        else if (effect.op() instanceof FileOp.OnInode op)
            writeBacks.add(new WriteBack(op.inode(), effect.step(), Extents.NONE));
    }

    private void restoreData(Effect effect, long inode) {
        boolean torn = crash.kind().isTorn();
        Flushes.Flush flush = disk.at(disk.lastCommit(crash)).flushes().underWay(inode);
        if (flush != null)
            writeBacks.removeIf(unfinished -> unfinished.inode() == inode && unfinished.step() == flush.step());
        if (torn) writeBacks.add(new WriteBack(inode, effect.step(), effect.pages()));
        else lastWrites.merge(inode, effect.step(), Math::max);
        if (!crash.isPiecemeal(disk.rules()) && !(torn && isInPlace(effect, inode))) commitAfter(effect.step());
    }

    private void commitAfter(long step) {
        commit = Math.max(commit, Math.max(step, disk.lastCommit(crash)));
    }

    private boolean isInPlace(Effect effect, long inode) {
        if (!left.has(inode)) return false;
        Content kept = left.content(inode);
        Content written = disk.at(effect.step()).visible().content(inode);
        if (written.size() > disk.at(effect.step() - 1).visible().content(inode).size()) return false;
        return Arrays.stream(effect.pages().pages())
                .allMatch(page -> kept.hasBlockOf(page, written.page(page)) && written.endOf(page) <= kept.size());
    }
}
