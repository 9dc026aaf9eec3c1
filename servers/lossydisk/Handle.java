package lossydisk;

/**
 * What the kernel keeps for an open file, packed into the 64 bits of FUSE's handle.
 *
 * @param cut the number of power losses before it was opened
 */
record Handle(long cut, long inode) {
    private static final int INODE_BITS = 40;

    static Handle of(long packed) {
        return new Handle(packed >>> INODE_BITS, packed & ((1L << INODE_BITS) - 1));
    }

    long packed() {
        return cut << INODE_BITS | inode;
    }
}
