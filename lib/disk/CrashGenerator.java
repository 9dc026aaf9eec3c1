package disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Generates one crash from a sequence of decisions, or none if they give no crash of the wanted kind. */
final class CrashGenerator {
    private final Disk disk;
    private final Choices choices;
    private final List<Name> names = new ArrayList<>();
    private final List<WriteBack> writeBacks = new ArrayList<>();
    private long commit = Crash.NO_COMMIT;
    /** A crash that is not torn commits as early as it can, so that no later append leaves zeros. */
    private long earliestCommit = Crash.NO_COMMIT;
    /** The disk at the commit, whose dirty pages may have got blocks. */
    private State committed;

    CrashGenerator(Disk disk, Choices choices) {
        this.disk = disk;
        this.choices = choices;
        committed = disk.now();
    }

    Optional<Crash> generate(CrashKind kind) {
        boolean found = switch (kind) {
            case KILL, POWER_LOSS -> true;
            case METADATA -> keepMetadata();
            case WRITE_BACK -> keepFiles();
            case PARTIAL_WRITE -> keepFirstPages();
            case REORDERED_WRITE -> keepAnyPages();
            case ZERO_FILLED -> keepSize();
            case TORN_PAGE -> keepFirstSectors();
        };
        if (!found) return Optional.empty();
        if (kind.compareTo(CrashKind.METADATA) > 0) chooseNames();
        return Optional.of(new Crash(kind, commit, names, writeBacks));
    }

    private void chooseCommit() {
        if (!disk.rules().hasJournal() && choices.pick(2) == 1) return;
        int changes = choices.pick(disk.commitCount());
        commitBetween(disk.earliestCommit(changes), disk.latestCommit(changes));
    }

    /** Also considers the commits after which a sync skips its own, and returns whether it chose one of those. */
    private boolean chooseAnyCommit(SkippedCommits skipped) {
        int count = skipped.count();
        if (count == 0 || choices.pick(2) == 1) {
            chooseCommit();
            return false;
        }
        int changes = choices.pick(count);
        commitBetween(skipped.earliest(changes), skipped.latest(changes));
        return true;
    }

    private void commitBetween(long earliest, long latest) {
        earliestCommit = earliest;
        commit = latest;
        committed = disk.at(commit);
    }

    private void chooseNames() {
        if (commit == Crash.NO_COMMIT) names.addAll(subset(committed.pending().changedNames(disk.durable())));
    }

    private boolean keepMetadata() {
        boolean early = chooseAnyCommit(new SkippedCommits(disk));
        chooseNames();
        if (commit == Crash.NO_COMMIT) return !names.isEmpty();
        commit = earliestCommit;
        return early
                || disk.at(commit).pending().hash() != disk.at(commit).durable().hash();
    }

    private boolean keepFiles() {
        var skipped = new SkippedCommits(disk);
        boolean early = chooseAnyCommit(skipped);
        writeBackSome(early ? skipped.unsyncedFiles(committed) : committed.dirty());
        if (commit != Crash.NO_COMMIT)
            commit = writeBacks.stream().mapToLong(WriteBack::step).reduce(earliestCommit, Math::max);
        return !writeBacks.isEmpty();
    }

    /** Each file is written back as it was after one of its writes, or not at all. */
    private void writeBackSome(Treap<Long, DirtyFile> files) {
        List<Long> inodes = survivors(files);
        int[] picks = choices.pickEach(inodes.stream()
                .mapToInt(inode -> files.get(inode).versions().size() + 1)
                .toArray());
        for (int i = 0; i < picks.length; i++) {
            if (picks[i] == 0) continue;
            long inode = inodes.get(i);
            writeBacks.add(new WriteBack(inode, files.get(inode).versions().get(picks[i] - 1), Extents.ALL));
        }
    }

    private List<Long> survivors(Treap<Long, ?> files) {
        List<Long> inodes = files.keys();
        Image image = committed.pending();
        if (commit != Crash.NO_COMMIT)
            inodes.removeIf(
                    inode -> !image.has(inode) || image.inode(inode).names().isEmpty());
        return inodes;
    }

    private Optional<Long> chooseFile(State state, Predicate<Long> suitable) {
        List<Long> inodes = survivors(state.dirty()).stream().filter(suitable).toList();
        return inodes.isEmpty() ? Optional.empty() : Optional.of(inodes.get(choices.pickEvenly(inodes.size())));
    }

    private boolean keepFirstPages() {
        chooseCommit();
        Optional<Long> file = chooseFile(
                committed, inode -> committed.dirtyFile(inode).pages().count() > 1);
        if (file.isEmpty()) return false;
        Extents dirty = committed.dirtyFile(file.get()).pages();
        Extents kept = dirty.first(1L + choices.pickEvenly((int) dirty.count() - 1));
        return tear(new WriteBack(file.get(), committed.step(), kept));
    }

    /** Pages that have a block, perhaps by an earlier write-back, need no commit and have no order. */
    private boolean keepAnyPages() {
        chooseCommit();
        State now = disk.now();
        Optional<Long> file = chooseFile(now, inode -> mayReorder(inode) || mayLeaveHole(inode));
        if (file.isEmpty()) return false;
        long inode = file.get();
        if (!mayReorder(inode) || (mayLeaveHole(inode) && choices.pick(2) == 0)) return leaveHole(inode);
        Content stored = chooseEarlierWriteBack(inode);
        Content cached = now.visible().content(inode);
        Extents dirty = now.dirtyFile(inode).pages().intersect(Extents.of(cached.changedPages(stored)));
        Extents unordered = disk.rules().ordersAppends() ? dirty.intersect(stored.blocksInPlace(cached)) : dirty;
        if (unordered.isEmpty()) return false;
        Extents kept =
                Extents.of(subset(Arrays.stream(unordered.pages()).boxed().toList()));
        if (committed.step() == now.step()) {
            Extents ordered = dirty.minus(unordered);
            kept = kept.plus(ordered.first(choices.pick((int) ordered.count() + 1)));
            boolean inOrder = writeBacks.isEmpty() && kept.equals(dirty.first(kept.count()));
            if (inOrder || kept.equals(dirty)) return false;
        }
        return !kept.isEmpty() && tear(new WriteBack(inode, now.step(), kept));
    }

    private boolean mayReorder(long inode) {
        return !disk.rules().ordersAppends() || disk.now().dirtyFile(inode).overwritten();
    }

    /** Rules that do not order appends get their holes from any reordering. */
    private boolean mayLeaveHole(long inode) {
        if (!disk.rules().ordersAppends() || committed.step() != disk.step()) return false;
        Extents dirty = committed.dirtyFile(inode).pages();
        return dirty.count() > 1 && dirtyBlocks(inode).count() < dirty.count();
    }

    /** The device finishes the later pages of an append first, and the journal commits in between. */
    private boolean leaveHole(long inode) {
        Extents dirty = committed.dirtyFile(inode).pages();
        Extents kept = Extents.of(subset(Arrays.stream(dirty.pages()).boxed().toList()));
        boolean inOrder = kept.equals(dirty.first(kept.count()));
        return !inOrder && tear(new WriteBack(inode, committed.step(), kept));
    }

    /** Returns the content on the disk afterwards. */
    private Content chooseEarlierWriteBack(long inode) {
        Chain<Long> versions = committed.dirtyFile(inode).versions();
        int version = choices.pick(versions.size() + 1);
        if (version == versions.size()) return committed.pending().content(inode);
        writeBacks.add(new WriteBack(inode, versions.get(version), Extents.ALL));
        return disk.at(versions.get(version)).visible().content(inode);
    }

    /** ext4 journals a size when a write-back begins, or at once for an append within the last block. */
    private boolean keepSize() {
        Flushes flushes = disk.now().flushes();
        if (!flushes.overtaken().isEmpty() && choices.pickEvenly(2) == 1) return overtakeFlushBySync();
        if (!flushes.started().isEmpty() && choices.pickEvenly(2) == 1) return overtakeFlushByTimer();
        chooseCommit();
        Image cached = committed.visible();
        Image stored = (commit == Crash.NO_COMMIT ? committed : disk.at(earliestCommit)).pending();
        Optional<Long> file = chooseFile(
                committed,
                inode -> stored.has(inode)
                        && cached.content(inode).size() > stored.content(inode).size());
        if (file.isEmpty()) return false;
        long inode = file.get();
        Extents dirty = committed.dirtyFile(inode).pages();
        Extents kept = dirty.first(choices.pickEvenly((int) dirty.count()));
        long size = cached.content(inode).size();
        long lastBlock = stored.content(inode).size() / Page.SIZE;
        if (kept.isEmpty() && dirtyBlocks(inode).contains(lastBlock) && choices.pickEvenly(2) == 1)
            size = cached.content(inode).endOf(lastBlock);
        return tear(new WriteBack(inode, committed.step(), kept).withSize(size));
    }

    /** The program's own sync has committed a replacement while its data was still on the way. */
    private boolean overtakeFlushBySync() {
        commit = disk.latestCommit(0);
        committed = disk.at(commit);
        return overtake(disk.now().flushes().overtaken());
    }

    /** The journal's periodic commit has done the same. */
    private boolean overtakeFlushByTimer() {
        chooseCommit();
        return overtake(disk.now().flushes().started());
    }

    private boolean overtake(Treap<Long, Flushes.Flush> flushes) {
        List<Long> inodes = survivors(flushes);
        inodes.removeIf(inode -> flushes.get(inode).step() > commit);
        if (inodes.isEmpty()) return false;
        long inode = inodes.get(choices.pickEvenly(inodes.size()));
        Flushes.Flush flush = flushes.get(inode);
        long size = committed.pending().content(inode).size();
        return size > 0 && tear(new WriteBack(inode, flush.step(), Extents.NONE).withSize(size));
    }

    private boolean keepFirstSectors() {
        chooseCommit();
        Optional<Long> file = chooseFile(committed, inode -> !dirtyBlocks(inode).isEmpty());
        if (file.isEmpty()) return false;
        long inode = file.get();
        long[] candidates = dirtyBlocks(inode).pages();
        long page = candidates[choices.pickEvenly(candidates.length)];
        Content stored = committed.pending().content(inode);
        Content cached = committed.visible().content(inode);
        int changed = stored.page(page).changedSectors(cached.page(page));
        if (Integer.bitCount(changed) < 2) return false;
        int sectors = Page.firstSectors(changed, 1 + choices.pickEvenly(Integer.bitCount(changed) - 1));
        return tear(new WriteBack(inode, committed.step(), Extents.of(0, page + 1)).withLastSectors(sectors));
    }

    private Extents dirtyBlocks(long inode) {
        return committed
                .dirtyFile(inode)
                .pages()
                .intersect(committed.pending().content(inode).blocks());
    }

    private boolean tear(WriteBack torn) {
        writeBackSome(committed.dirty().without(torn.inode()));
        return writeBacks.add(torn);
    }

    private <T> List<T> subset(List<T> all) {
        int[] bounds = new int[all.size()];
        Arrays.fill(bounds, 2);
        int[] picks = choices.pickEach(bounds);
        return IntStream.range(0, picks.length)
                .filter(i -> picks[i] == 1)
                .mapToObj(all::get)
                .toList();
    }
}
