package disk;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** An immutable folder with its page cache and journal. It shares all unchanged parts with its predecessors. */
public final class Disk {
    private final Rules rules;
    private final boolean leavesZeroTails;
    private final Chain<State> history;
    private final State now;

    private Disk(Rules rules, boolean leavesZeroTails, Chain<State> earlier, State now) {
        this.rules = rules;
        this.leavesZeroTails = leavesZeroTails;
        this.history = earlier.plus(now);
        this.now = now;
    }

    /** A disk on which all of this image is durable. */
    public static Disk of(Image image, Rules rules) {
        return new Disk(rules, true, new Chain<>(), State.of(image));
    }

    /** The same, but a lost append leaves no zeros in its first block, as on a {@link LiveDisk}. */
    public static Disk withoutZeroTails(Image image, Rules rules) {
        return new Disk(rules, false, new Chain<>(), State.of(image));
    }

    /** Throws an {@link IllegalArgumentException} if the operation does not fit the visible image. */
    public Disk apply(FileOp op) {
        return new Disk(rules, leavesZeroTails, history, new Transition(now, rules, true, leavesZeroTails).apply(op));
    }

    /** Gives the inodes that the latest operation has changed the stamps of their real files. */
    public Disk stamped(LongFunction<Optional<Inode.Stamp>> stamps) {
        List<Long> changed = visible().changedInodes(at(step() - 1).visible());
        // these change the times even if they leave the size and the bytes
        if (changed.isEmpty() && (now.op() instanceof FileOp.Truncate || now.op() instanceof FileOp.Allocate))
            changed = List.of(((FileOp.OnInode) now.op()).inode());
        if (changed.isEmpty()) return this;
        return new Disk(
                rules,
                leavesZeroTails,
                history.withoutLast(),
                now.withVisible(visible().withStamps(changed, stamps)));
    }

    public Rules rules() {
        return rules;
    }

    /** A number that each operation raises by one. A kill keeps it. */
    public long step() {
        return now.step();
    }

    public Image visible() {
        return now.visible();
    }

    /** The folder after a power loss that drops everything unsynced. */
    public Image durable() {
        return now.durable();
    }

    /** The disk that the next process finds. After a kill, unsynced data is still unsynced. */
    public Disk after(Crash crash) {
        if (crash.isWithinWrite())
            return withWriteUpTo(crash.writeBacks().getFirst().pages().end() * Page.SIZE);
        if (crash.kind() == CrashKind.KILL) return this;
        Image left = new CrashImage(this, crash).build();
        // times are metadata, which only a commit makes durable
        Image committed = at(lastCommit(crash)).visible();
        LongFunction<Optional<Inode.Stamp>> stamps =
                inode -> committed.stampOf(inode).or(() -> visible().stampOf(inode));
        return of(left.withStamps(left.changedInodes(committed), stamps), rules);
    }

    private Disk withWriteUpTo(long end) {
        var write = (FileOp.Write) now.op();
        var before = new Disk(rules, leavesZeroTails, history.withoutLast().withoutLast(), at(step() - 1));
        byte[] written = Arrays.copyOf(write.bytes(), (int) (end - write.offset()));
        return before.apply(new FileOp.Write(write.inode(), write.offset(), written))
                .stamped(visible()::stampOf);
    }

    /**
     * The kills that end the latest operation early, if that is a write. Linux looks for a fatal signal before each
     * page. These come after the first page, in the middle, and before the last page.
     */
    public List<Crash> killsWithinWrite() {
        if (!(now.op() instanceof FileOp.Write write)) return List.of();
        Extents pages = Extents.covering(write.offset(), write.bytes().length);
        return LongStream.of(1, pages.count() / 2, pages.count() - 1)
                .filter(count -> count > 0 && count < pages.count())
                .distinct()
                .mapToObj(count -> new WriteBack(write.inode(), step(), pages.first(count)))
                .map(part -> new Crash(CrashKind.KILL, Crash.NO_COMMIT, List.of(), List.of(part)))
                .toList();
    }

    /**
     * The power loss just after a commit, which keeps the times of files whose data is lost. There is none if that
     * commit also leaves zeros for an append, which is a torn write.
     */
    public List<Crash> lossesWithNewTimes() {
        var late = new Crash(CrashKind.METADATA, step(), List.of(), List.of());
        var early = new Crash(CrashKind.METADATA, earliestCommit(commitCount() - 1), List.of(), List.of());
        boolean leavesSameBytes = new CrashImage(this, late).build().hash()
                == new CrashImage(this, early).build().hash();
        return leavesSameBytes ? List.of(late) : List.of();
    }

    /**
     * All crashes of a kind, or a sample if there are more than the limit. Several may leave the same image. Each
     * tears at most one file.
     */
    public List<Crash> crashes(CrashKind kind, RandomGenerator random, int limit) {
        return Choices.allOrSample(choices -> new CrashGenerator(this, choices).generate(kind), random, limit);
    }

    /**
     * Whether any crash can leave this image. Without a journal, the answer is also yes if too many names are unsynced
     * to try their combinations.
     */
    public boolean allows(Image image) {
        return image.hash() == visible().hash() || new AllowedImages(this, image).isAllowed();
    }

    /** Whether a sync skipped its commit before this crash, since the kernel had committed that file's changes. */
    public boolean skipsCommit(Crash crash) {
        return rules.hasJournal() && crash.commit() != Crash.NO_COMMIT && crash.commit() < earliestCommit(0);
    }

    /** The operations that a crash undoes, in their order. */
    public List<Loss> losses(Crash crash) {
        return crash.kind() == CrashKind.KILL ? List.of() : new Losses(this, crash).list();
    }

    /**
     * A crash that also keeps these operations, and all that must reach the disk before them. It is torn only if the
     * given one is.
     */
    public Crash restore(Crash crash, Collection<Loss> losses) {
        return losses.isEmpty() ? crash : new Restoration(this, crash).restore(losses);
    }

    /** The sorted paths whose creation, removal, mode or content is not durable. */
    public List<String> unsyncedPaths() {
        Set<String> paths = new TreeSet<>();
        for (Name name : visible().changedNames(durable()))
            visible().pathOf(name).ifPresent(paths::add);
        for (long number : visible().changedInodes(durable())) {
            if (!durable().has(number)) continue;
            Inode seen = visible().inode(number);
            Inode kept = durable().inode(number);
            if (seen.mode() != kept.mode()
                    || seen.content().hash() != kept.content().hash())
                paths.addAll(visible().pathsOf(number));
        }
        return List.copyOf(paths);
    }

    State now() {
        return now;
    }

    long firstStep() {
        return now.step() - history.size() + 1;
    }

    State at(long step) {
        return history.get((int) (step - firstStep()));
    }

    /** Whether a write-back can have enlarged a file. It has not if a truncation and a sync needed no later commit. */
    boolean mayHaveGrown(long inode, State committed) {
        Long synced = now.transaction().syncs().get(inode);
        return synced == null
                || synced <= committed.step()
                || at(synced).visible().content(inode).size()
                        >= committed.visible().content(inode).size();
    }

    /** The step of the last commit before a crash, by the kernel or by a sync. */
    long lastCommit(Crash crash) {
        return skipsCommit(crash) ? crash.commit() : Math.max(crash.commit(), earliestCommit(0));
    }

    /** The number of different transactions that the journal may have committed by itself, with the empty one. */
    int commitCount() {
        return now.transaction().steps().size() + 1;
    }

    /** The first step after which a commit holds so many of the transaction's changes. */
    long earliestCommit(int changes) {
        return changes == 0
                ? now.transaction().start()
                : now.transaction().steps().get(changes - 1);
    }

    /** The last step after which a commit holds just so many of the transaction's changes. */
    long latestCommit(int changes) {
        Chain<Long> steps = now.transaction().steps();
        return changes == steps.size() ? now.step() : steps.get(changes) - 1;
    }
}
