package disk;

import java.util.Objects;

/**
 * A disk after one step.
 *
 * @param op the operation of that step, or null
 * @param visible the folder in the page cache
 * @param pending the folder after a power loss if the journal commits first
 * @param durable the folder after a power loss if it does not
 * @param dirty the dirty files that a crash can leave
 * @param unlinked the other dirty files, which may get a name again
 */
record State(
        long step,
        FileOp op,
        Image visible,
        Image pending,
        Image durable,
        Treap<Long, DirtyFile> dirty,
        Treap<Long, DirtyFile> unlinked,
        Flushes flushes,
        Transaction transaction,
        EarlyCommits earlyCommits,
        HiddenTails tails) {

    static State of(Image image) {
        return new State(
                image.lastStep(),
                null,
                image,
                image,
                image,
                Treap.empty(),
                Treap.empty(),
                Flushes.NONE,
                Transaction.after(image.lastStep()),
                EarlyCommits.after(image.lastStep()),
                HiddenTails.NONE);
    }

    State withVisible(Image image) {
        return new State(step, op, image, pending, durable, dirty, unlinked, flushes, transaction, earlyCommits, tails);
    }

    DirtyFile dirtyFile(long inode) {
        DirtyFile file = dirty.get(inode);
        return file != null ? file : Objects.requireNonNullElse(unlinked.get(inode), DirtyFile.CLEAN);
    }
}
