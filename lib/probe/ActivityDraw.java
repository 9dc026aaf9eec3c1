package probe;

/** Arms functions that an activity, such as a compaction, has run before. It learns those that it runs this time. */
record ActivityDraw(NodeProbe probe, FunctionStatistics statistics, String activity) implements FunctionDraw {
    ActivityDraw {
        probe.watch(statistics.leastTriedFirst(statistics.rare(probe.reached())));
        statistics.someOf(activity).forEach(probe::add);
    }

    @Override
    public void end() {
        statistics.ranDuring(activity, probe.calledSinceWatch());
    }
}
