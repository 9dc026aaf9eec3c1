package runner;

import java.util.List;

/** The parts of a run, in their order. A case starts only when all cases of the earlier parts have started. */
enum Stage {
    /** The object store, the log, the key-value store and the pipeline, and the user's own cases. */
    CORE,
    /** These run alone. */
    LOAD,
    OTHER;

    private static final int LAST_CORE_NUMBER = 399;

    static Stage of(CaseFile file) {
        if (file.isOwn() || file.number().orElse(0) <= LAST_CORE_NUMBER) return CORE;
        return file.tags().contains("load") ? LOAD : OTHER;
    }

    /** The turns of the earliest part that has any. */
    static List<Turn> due(List<Turn> waiting) {
        Stage first = waiting.stream()
                .map(turn -> of(turn.file()))
                .min(Stage::compareTo)
                .orElse(CORE);
        return waiting.stream().filter(turn -> of(turn.file()) == first).toList();
    }
}
