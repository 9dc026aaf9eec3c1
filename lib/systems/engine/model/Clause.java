package systems.engine.model;

/** The checks of docs/contracts/engine.md. */
public enum Clause {
    DURABILITY("recovery.keeps-synced-writes", "a synced write survives a crash"),
    SUFFIX("recovery.loses-only-a-suffix", "unsynced writes are lost only as a suffix"),
    BATCHES("batches.are-atomic", "a batch is recovered whole or not at all"),
    DELETES("deletes.stay-deleted", "a deleted key stays deleted"),
    SCANS("scans.are-consistent", "a scan shows its range in order, at one point in time"),
    SNAPSHOTS("snapshots.are-consistent", "a snapshot shows one point in time, and does not change"),
    OPENS("recovery.opens", "the store opens after a crash or a close"),
    INTEGRITY("integrity.check-passes", "the library's own integrity check passes"),
    READS("reads.are-current", "a read shows all writes that were acknowledged before it"),
    VALUES("values.were-written", "each value is one that was written to its key"),
    REOPEN("reopen.keeps-writes", "a clean close keeps all writes"),
    BACKUPS("backups.are-consistent", "a backup opens, and has all that a crash at its start would have to keep"),
    REQUESTS("requests.succeed", "no request fails on a healthy disk");

    private final String check;
    private final String promise;

    Clause(String check, String promise) {
        this.check = check;
        this.promise = promise;
    }

    public String check() {
        return check;
    }

    public String promise() {
        return promise;
    }
}
