package disk;

import java.util.Objects;

/**
 * The state of {@code auto_da_alloc}. Its flush journals a file's size at once, and no commit waits for the data. A
 * {@link State}'s images assume that the data came first, as it mostly does.
 *
 * @param atClose the files that were truncated to nothing, and that their next close flushes
 * @param reserved the pages that {@code fallocate} gave blocks, which cause no flush
 * @param unsynced each file's latest flush, as far as no sync has waited for it
 * @param started the flushes since the last forced commit
 * @param overtaken the flushes just before that commit
 */
record Flushes(
        Treap<Long, Boolean> atClose,
        Treap<Long, Extents> reserved,
        Treap<Long, Flush> unsynced,
        Treap<Long, Flush> started,
        Treap<Long, Flush> overtaken) {
    static final Flushes NONE = new Flushes(Treap.empty(), Treap.empty(), Treap.empty(), Treap.empty(), Treap.empty());

    /** The step that began to write these pages over this content. */
    record Flush(long step, Extents pages, Content before) {
        /** The content if only some of the pages have arrived. */
        Content undo(Content content, Extents arrived) {
            Content result = content;
            for (long number : pages.minus(arrived).intersect(content.blocks()).pages()) {
                Page page = content.page(number);
                if (page.step > step) continue;
                if (before.hasBlockOf(number, page)) result = result.with(number, before.page(number));
                else result = result.punch(number, number + 1);
            }
            return result;
        }
    }

    Flushes atClose(long inode, boolean due) {
        return new Flushes(
                due ? atClose.with(inode, true) : atClose.without(inode), reserved, unsynced, started, overtaken);
    }

    Extents reserved(long inode) {
        return Objects.requireNonNullElse(reserved.get(inode), Extents.NONE);
    }

    Flushes reserve(long inode, Extents pages) {
        var next = pages.isEmpty() ? reserved.without(inode) : reserved.with(inode, pages);
        return new Flushes(atClose, next, unsynced, started, overtaken);
    }

    Flushes start(long inode, Flush flush) {
        return new Flushes(
                atClose, reserved, unsynced.with(inode, flush), started.with(inode, flush), overtaken.without(inode));
    }

    Flushes synced(long inode, Extents range) {
        Flush flush = unsynced.get(inode);
        if (flush == null) return this;
        var rest = new Flush(flush.step, flush.pages.minus(range), flush.before);
        var remaining = rest.pages.isEmpty() ? unsynced.without(inode) : unsynced.with(inode, rest);
        return new Flushes(atClose, reserved, remaining, started.without(inode), overtaken.without(inode));
    }

    /** The flush of a file that the last commit, or a further one, can overtake; or null. */
    Flush underWay(long inode) {
        Flush flush = started.get(inode);
        return flush != null ? flush : overtaken.get(inode);
    }

    Flushes allSynced() {
        return new Flushes(atClose, reserved, NONE.unsynced, NONE.started, NONE.overtaken);
    }

    Flushes committed() {
        return started.isEmpty() && overtaken.isEmpty()
                ? this
                : new Flushes(atClose, reserved, unsynced, NONE.started, started);
    }
}
