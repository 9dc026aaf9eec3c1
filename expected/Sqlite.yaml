# Known deviations of SQLite from docs/contracts/engine.md. Their reports are in docs/discoveries.
target: Sqlite
rows:
  - check: 802/*
    clause: E7, E8, E9
    calls: ["unsynced name store.db-journal before later changes", "recovery from unsynced store.db-journal"]
    fault: torn-write
    settings: {journal-mode: delete, page-size: [512, 1024]}
    seen: "A power loss brings the journal back, after a truncation has zeroed pages that it lacks."
    since: 3.54.1.0
    releases: "<=3.54.1.0"
    kind: bug
    reproduce: sudo python3 docs/discoveries/sqlite-truncated-block/truncated_block.py
    sometimes: true
  - check: 802/values.were-written
    clause: E9
    calls: unsynced name store.db-journal before acknowledgement
    anomaly: damaged value
    fault: torn-write
    settings: {journal-mode: delete, page-size: [512, 1024]}
    seen: "The same bug, where the power loss comes just after the commit that truncates the file."
    since: 3.54.1.0
    releases: "<=3.54.1.0"
    kind: bug
    reproduce: sudo python3 docs/discoveries/sqlite-truncated-block/truncated_block.py
    sometimes: true
  - check: 802/*
    clause: E7, E8
    calls: ["recovery from unsynced store.db-journal"]
    fault: torn-write
    settings: {journal-mode: persist}
    seen: "After a kill during a commit, a power loss brings back the old header of a journal that is partly overwritten."
    since: 3.54.1.0
    releases: "<=3.54.1.0"
    kind: bug
    reproduce: sudo python3 docs/discoveries/sqlite-revived-journal/revived_journal.py
    sometimes: true
