# Known deviations of RocksDB from docs/contracts/engine.md. All rows are one bug: see docs/systems/library.md.
target: RocksDb
rows:
  - check: 802/recovery.keeps-synced-writes
    clause: E1
    got: "missing write in the recovered store{text}avoid-flush-during-recovery=true{text}"
    seen: "A power loss cuts an old WAL within a record, and recovery drops all later writes."
    since: 11.8.1
    releases: "<=11.8.1"
    kind: bug
    reproduce: ./jbang run_all.java 802 --target rocksdb --choose avoid-flush-during-recovery=true
    sometimes: true
  - check: 802/recovery.loses-only-a-suffix
    clause: E2
    got: "hole in the recovered store{text}avoid-flush-during-recovery=true{text}"
    seen: "A power loss drops the end of an old WAL, and keeps a newer one."
    since: 11.8.1
    releases: "<=11.8.1"
    kind: bug
    reproduce: ./jbang run_all.java 802 --target rocksdb --choose avoid-flush-during-recovery=true
    sometimes: true
  - check: 802/deletes.stay-deleted
    clause: E4
    got: "deleted key in the recovered store{text}avoid-flush-during-recovery=true{text}"
    seen: "A delete is lost with the end of an old WAL."
    since: 11.8.1
    releases: "<=11.8.1"
    kind: bug
    reproduce: ./jbang run_all.java 802 --target rocksdb --choose avoid-flush-during-recovery=true
    sometimes: true
