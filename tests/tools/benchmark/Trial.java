package benchmark;

/** One hunt of a release. Seeds count from 1. */
record Trial(Release release, int seed) {
    /** The name of its result and of its folder. */
    String name() {
        return release.name() + (seed == 1 ? "" : "-seed" + seed);
    }
}
