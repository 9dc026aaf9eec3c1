# Real bugs in unmodified releases, for tests/tools/find_bugs.java. docs/results/benchmark.md explains the keys.
# Add an entry before hunting it, and keep it if it is missed.
products:
  h2: {case: 802, target: h2, subset: true}
  jgroups-raft: {case: 248, target: jgroups-raft, subset: true}
  badger: {case: 802, driver: docs/examples/badger/badger.yaml, program: badger-engine, subset: true}
  artemis: {case: 717, target: artemis, subset: true}
  etcd: {case: 248, target: etcd, program: etcd, subset: true}
  postgres: {case: 535, target: postgres, subset: true}
  sqlite: {case: 802, target: sqlite}
  rocksdb: {case: 802, target: rocksdb}
  zookeeper: {case: 248, target: zookeeper-kv}
  nats: {case: 144, driver: drivers/NatsStreams.java, program: nats-server}
  kafka: {case: 144, target: kafka}
  derby: {case: 802, target: derby}
  hsqldb: {case: 802, target: hsqldb}
  duckdb: {case: 802, target: duckdb}
  mapdb: {case: 802, target: mapdb}
  xodus: {case: 802, target: xodus}
  fjall: {case: 802, driver: drivers/fjall/fjall.yaml, program: fjall-engine}
  pebble: {case: 802, driver: drivers/pebble/pebble.yaml, program: pebble-engine}
  hashicorp-raft: {case: 248, target: hashicorp-raft, program: raft-store}

bugs:
  h2-synced-commits:
    product: h2
    summary: A crash loses synced commits once file space is reused.
    affected: 2.5.252
    control: 2.4.240
    report: no report found
    symptom:
      check: 'recovery\.keeps-synced-writes'

  h2-4247:
    product: h2
    summary: The compaction at a clean close loses committed rows.
    affected: 2.3.232
    control: 2.4.240
    report: https://github.com/h2database/h2database/issues/4247
    symptom:
      check: 'reopen\.keeps-writes'

  h2-chunk-race:
    product: h2
    summary: A race in MVStore corrupts the file.
    affected: 2.2.220
    control: 2.4.240
    report: https://github.com/h2database/h2database/issues/3877
    symptom:
      check: 'recovery\.opens|requests\.succeed|integrity\.check-passes'
      text: 'File corrupted in chunk \d+, expected page length'

  jgroups-raft-read-commits:
    product: jgroups-raft
    summary: A read makes an isolated leader acknowledge writes.
    affected: 1.1.4
    control: 1.1.0
    report: no report found
    symptom:
      check: 'history\..*|replicas\.agree'
      text: 'lost acknowledged write|acknowledged then gone|lost append|diverged replicas'
      steps: 'cut|blackhole|pause|delay-at'

  jgroups-raft-snapshot:
    product: jgroups-raft
    summary: An unsynced snapshot prevents the restart.
    affected: 1.1.4
    also: "1.1.0"
    report: no report found
    symptom:
      check: 'cluster\..*'
      text: '(?s)(EOF|IO)Exception.*initStateMachineFromLog'
      steps: 'power-loss|power-off|torn-write'

  badger-2286:
    product: badger
    summary: A deleted key returns after value-log GC and a compaction. The fix for the report is incomplete.
    affected: 4.9.6
    report: https://github.com/dgraph-io/badger/issues/2286
    symptom:
      check: 'deletes\.stay-deleted'

  badger-2207:
    product: badger
    summary: Open fails on an empty file that a crash left.
    affected: 4.9.6
    report: https://github.com/dgraph-io/badger/issues/2207
    symptom:
      check: 'recovery\.opens'
      text: 'Create a new file'

  artemis-paging:
    product: artemis
    summary: A power loss empties a paging folder's address.txt, and confirmed messages are skipped.
    affected: 2.57.0
    report: no report found
    symptom:
      check: 'history\.none-lost'
      text: 'AMQ222285: File address\.txt'
      steps: 'power-loss|power-off|torn-write'

  etcd-14370:
    product: etcd
    summary: A single node acknowledges a write before it is durable.
    affected: 3.5.1
    also: ">=3.5.0 <3.5.5"
    control: 3.5.33
    report: https://github.com/etcd-io/etcd/issues/14370
    symptom:
      check: 'history\..*'
      text: 'lost acknowledged write|acknowledged then gone|lost append'
      steps: 'kill|power-loss|power-off|torn-write'
      nodes: 1

  etcd-13766:
    product: etcd
    summary: After a crash under load, a member skips committed entries.
    affected: 3.5.1
    also: ">=3.5.0 <3.5.3"
    control: 3.5.33
    report: https://github.com/etcd-io/etcd/issues/13766
    symptom:
      check: 'replicas\.agree'
      text: 'diverged replicas'
      steps: 'kill|power-loss|power-off|torn-write'

  etcd-14685:
    product: etcd
    summary: After a crash during defragmentation, a member applies entries twice.
    affected: 3.5.5
    also: ">=3.5.0 <3.5.6"
    control: 3.5.33
    report: https://github.com/etcd-io/etcd/pull/14685
    symptom:
      check: 'history\.versions-match-writes'
      text: 'duplicate write|changed version'
      steps: '(?s)defrag.*(kill|power-loss|power-off|torn-write)'

  etcd-20418:
    product: etcd
    summary: A member that was paused serves a stale linearizable read.
    affected: 3.5.5
    also: ">=3.5.0 <3.5.28"
    control: 3.5.33
    report: https://github.com/etcd-io/etcd/issues/20418
    symptom:
      check: 'history\.(is-linearizable|appends-apply-once)'
      text: 'stale read'
      steps: 'pause|delay-at'

  etcd-17780:
    product: etcd
    summary: The revision decreases after a crash during a compaction.
    affected: 3.5.5
    also: ">=3.5.0 <3.5.14"
    control: 3.5.33
    report: https://github.com/etcd-io/etcd/issues/17780
    needs: a crash at the right point
    symptom:
      check: '.*revision.*'
      text: 'decreas|fell|went back'
      steps: 'kill|power-loss|power-off|torn-write'

  etcd-15220:
    product: etcd
    summary: A progress notification overtakes the events of its watch.
    affected: 3.5.5
    also: ">=3.5.0 <3.5.8"
    control: 3.5.33
    report: https://github.com/etcd-io/etcd/issues/15220
    symptom:
      check: 'watch\.progress-is-true'

  etcd-15271:
    product: etcd
    summary: A watch goes back in time when its member gets a snapshot after a partition.
    affected: 3.5.5
    also: ">=3.5.0 <3.5.8"
    control: 3.5.33
    report: https://github.com/etcd-io/etcd/issues/15271
    symptom:
      check: 'watch.*'
      text: 'went back|out of order|duplicate'

  etcd-18089:
    product: etcd
    summary: A watch misses a deletion at the revision of a compaction.
    affected: 3.5.5
    also: ">=3.5.0 <3.5.16"
    control: 3.5.33
    report: https://github.com/etcd-io/etcd/issues/18089
    symptom:
      check: 'watch.*'
      text: '(miss|lost).*delet'

  etcd-17529:
    product: etcd
    summary: A slow watch loses events after a compaction.
    affected: 3.5.5
    also: ">=3.5.0 <3.5.13"
    control: 3.5.33
    report: https://github.com/etcd-io/etcd/issues/17529
    symptom:
      check: 'watch.*'
      text: '(miss|lost).*(put|set|write)'

  postgres-write-skew:
    product: postgres
    summary: Serializable transactions miss each other's inserts.
    affected: 12.3.0
    control: 18.6.0
    report: https://jepsen.io/analyses/postgresql-12.3
    symptom:
      check: 'serializable\.is-kept'
      text: 'G2-item|write skew'

  postgres-index-build:
    product: postgres
    summary: A concurrent index build misses the rows of a prepared transaction.
    affected: 12.3.0
    control: 18.6.0
    report: https://www.postgresql.org/docs/release/12.6/
    symptom:
      check: 'index\.finds-every-row'
      text: 'missing row.*concurrently.*prepared transaction'

  postgres-publication:
    product: postgres
    summary: Subscribers miss rows of a table that is published during a write transaction.
    affected: 17.4.0
    control: 18.6.0
    report: https://www.postgresql.org/docs/release/17.5/
    symptom:
      check: 'feed\.misses-no-row'

  sqlite-wal-reset:
    product: sqlite
    summary: A checkpoint that races with a reset of the WAL leaves committed pages out.
    affected: 3.51.2.0
    control: 3.54.1.0
    report: https://sqlite.org/wal.html#walresetbug
    symptom:
      check: 'integrity\.check-passes|reads\.are-current|reopen\.keeps-writes'
      steps: 'journal=wal'

  rocksdb-10573:
    product: rocksdb
    summary: The folder is not synced after CURRENT is renamed, so a power loss can undo the rename.
    affected: 7.6.0
    control: 11.8.1
    report: https://github.com/facebook/rocksdb/pull/10573
    symptom:
      check: 'recovery\.opens'
      text: 'CURRENT|MANIFEST.*No such file|No such file.*MANIFEST'
      steps: 'power-loss|power-off|torn-write'

  rocksdb-10257:
    product: rocksdb
    summary: Writes stall for ever, because no compaction is scheduled.
    affected: 7.6.0
    control: 11.8.1
    report: https://github.com/facebook/rocksdb/issues/10257
    unconfirmed: The release notes name the fix, in 8.7.0, but no first affected release.
    symptom:
      check: 'requests\.end-in-time'
      text: 'write did not return'

  rocksdb-12731:
    product: rocksdb
    summary: A checkpoint links an unsynced WAL, and loses data on power loss.
    affected: 7.6.0
    control: 11.8.1
    report: https://github.com/facebook/rocksdb/pull/12731
    unconfirmed: The release notes name the fix, in 9.4.0, but no first affected release.
    symptom:
      check: '(backup|restored).*'
      steps: 'power-loss|power-off|torn-write'

  zookeeper-4925:
    product: zookeeper
    summary: A rejoined member leads with a gap in its log, and a follower misses acknowledged writes.
    affected: 3.9.3
    control: 3.9.4
    report: https://issues.apache.org/jira/browse/ZOOKEEPER-4925
    symptom:
      check: 'replicas\.agree'
      text: 'diverged replicas'

  zookeeper-4466:
    product: zookeeper
    summary: An ordinary watch cancels a recursive watch on the same path.
    affected: 3.8.4
    control: 3.9.4
    report: https://issues.apache.org/jira/browse/ZOOKEEPER-4466
    symptom:
      check: 'watch.*'
      text: 'recursive'

  nats-6888:
    product: nats
    summary: A stream vanishes when nodes are killed.
    affected: 2.10.22
    control: 2.10.25
    report: https://github.com/nats-io/nats-server/issues/6888
    symptom:
      check: 'cluster\..*|r9\.acked-is-readable'
      text: 'stream not found|No matching streams'
      steps: 'kill|power-loss|power-off|torn-write'

  kafka-15489:
    product: kafka
    summary: An isolated controller never steps down.
    affected: 3.6.2
    control: 4.2.0
    report: https://issues.apache.org/jira/browse/KAFKA-15489
    needs: a check of who claims to lead
    symptom:
      check: 'cluster\.step-down-in-time'

  kafka-17754:
    product: kafka
    summary: A delayed commit ends the next transaction, and exposes aborted records.
    affected: 3.6.2
    control: 4.2.0
    report: https://issues.apache.org/jira/browse/KAFKA-17754
    unconfirmed: A flaw of the protocol before 4.0. Case 526 shows it on 3.9.1, and was not run on this release.
    symptom:
      check: 'rolled-back\.are-not|seen\.whole-and-once'

  kafka-20734:
    product: kafka
    summary: A commit never completes on a partition that had no leader.
    affected: 4.3.1
    control: 4.2.0
    report: https://issues.apache.org/jira/browse/KAFKA-20734
    symptom:
      check: 'settled\.none-is-open|committed\.are-read|rolled-back\.are-not|seen\.whole-and-once'

  # The store on hashicorp/raft was written with these reports known.
  hashicorp-raft-stale-verify:
    product: hashicorp-raft
    summary: VerifyLeader counts an answer that was under way before the call, so a read is stale.
    affected: 1.7.3
    report: no report found
    symptom:
      check: 'history\..*'
      text: 'stale read'
      steps: 'reads=verify-leader'

  hashicorp-raft-695:
    product: hashicorp-raft
    summary: A heartbeat raises the term beside the main thread, and a deposed leader appends in the new term.
    affected: 1.7.3
    report: https://github.com/hashicorp/raft/issues/695
    symptom:
      check: 'replicas\.agree|history\..*|k23\.one-leader-per-term'

  hashicorp-raft-696:
    product: hashicorp-raft
    summary: After an interrupted leadership transfer, the node refuses all writes when it leads again.
    affected: 1.7.3
    report: https://github.com/hashicorp/raft/issues/696
    symptom:
      check: 'cluster\..*-in-time'
      text: 'leadership transfer in progress'
      steps: 'transfer-leader'

  hashicorp-raft-697:
    product: hashicorp-raft
    summary: A follower keeps conflicting entries when it installs a snapshot, and is sent snapshots for ever.
    affected: 1.7.3
    report: https://github.com/hashicorp/raft/issues/697
    symptom:
      check: 'cluster\.catches-up-in-time'
      steps: 'trailing-logs=(2|32)\b'

  hashicorp-raft-612:
    product: hashicorp-raft
    summary: A leader stops replicating to a follower, but goes on sending heartbeats.
    affected: 1.7.3
    report: https://github.com/hashicorp/raft/issues/612
    unconfirmed: The cause is open. A deadlock of the pipeline and a stalled disk have both been proposed.
    symptom:
      check: 'cluster\.catches-up-in-time'
      steps: 'trailing-logs=10240'

  # These entries, and parts of their drivers, were written with the bugs known: see docs/results/discoveries.md.
  badger-empty-value:
    product: badger
    summary: A read beside a value-log GC returns an empty value and no error.
    affected: 4.9.6
    report: no report found
    symptom:
      check: 'values\.were-written'
      text: 'in a get: .*\(0 characters\)'

  badger-torn-backup:
    product: badger
    summary: A backup or stream under load has only a part of a transaction.
    affected: 4.9.6
    report: https://github.com/dgraph-io/badger/issues/2049
    symptom:
      check: 'scans\.are-consistent'
      steps: 'scan=stream'

  badger-drop-deadlock:
    product: badger
    summary: DropPrefix deadlocks with a concurrent commit.
    affected: 4.9.6
    report: no report found
    symptom:
      check: 'requests\.end-in-time'
      steps: 'drop-prefix'

  derby-torn-page:
    product: derby
    summary: A partly written data page keeps the database from booting.
    affected: 10.17.1.0
    report: no report found
    unconfirmed: A limit of the design. The tear was not shown on a real disk.
    symptom:
      check: 'recovery\.opens'
      text: 'XSDG2|PageKey cannot be cast'
      steps: 'torn-write'

  duckdb-checkpoint-delete:
    product: duckdb
    summary: Recovery from an interrupted checkpoint applies index deletes twice.
    affected: 2.0.0.1
    report: no report found
    symptom:
      check: 'requests\.succeed'
      text: 'dereference shared_ptr that is NULL|Failed to delete all rows from index'

  fjall-snapshot-changes:
    product: fjall
    summary: A snapshot shows a part of a batch if a flush or compaction ends during its commit.
    affected: 3.1.13
    report: no report found
    symptom:
      check: '(scans|snapshots)\.are-consistent'
      steps: 'open-snapshots=any-time'

  fjall-ingested-delete:
    product: fjall
    summary: A key that an ingestion deleted returns after a compaction and a restart.
    affected: 3.1.13
    report: no report found
    symptom:
      check: 'recovery\.keeps-synced-writes|reopen\.keeps-writes|deletes\.stay-deleted'
      text: 'delete k\d+'
      steps: 'ingest=true'

  h2-clean-close:
    product: h2
    summary: After a recovery and a clean close, the store falls back to an old version.
    affected: 2.5.252
    also: "2.4.240"
    report: no report found
    symptom:
      check: 'reopen\.keeps-writes'
      steps: 'kill|power-loss|power-off'

  hsqldb-interrupted-recovery:
    product: hsqldb
    summary: A kill during recovery corrupts cached tables.
    affected: 2.7.4
    report: no report found
    symptom:
      check: 'recovery\.opens|requests\.(end-in-time|succeed)|integrity\.check-passes'
      steps: '(?s)tables=cached.*(kill-at|crash-state kill recover:)'

  hsqldb-first-commit:
    product: hsqldb
    summary: A power loss undoes the first commit after a checkpoint.
    affected: 2.7.4
    report: no report found
    symptom:
      check: 'recovery\.keeps-synced-writes'
      steps: 'power-|torn-write'

  hsqldb-ignored-write-error:
    product: hsqldb
    summary: Commits succeed although the log cannot be written.
    affected: 2.7.4
    report: no report found
    needs: the fault full-disk, which a default hunt leaves out
    symptom:
      check: 'recovery\.keeps-synced-writes'
      steps: 'full-disk'

  hsqldb-hot-backup:
    product: hsqldb
    summary: A hot backup after a checkpoint can be corrupt.
    affected: 2.7.4
    report: no report found
    needs: a backup that is slow enough to overlap the first eviction after a checkpoint
    symptom:
      check: 'backups\..*'
      steps: 'backup-mode=hot'

  jgroups-raft-commit-index:
    product: jgroups-raft
    summary: After a power loss, the commit index is before the truncated log.
    affected: 1.1.4
    also: "1.1.0"
    report: no report found
    symptom:
      check: 'cluster\..*'
      text: 'commit index \S+ is before the log'
      steps: 'power-loss|power-off|torn-write'

  mapdb-wal-not-replayed:
    product: mapdb
    summary: A crash during a commit corrupts the store, since the write-ahead log is never replayed.
    affected: 3.1.0
    report: no report found
    symptom:
      check: 'requests\.succeed|recovery\..*|integrity\.check-passes|batches\.are-atomic|values\.were-written'
      steps: '(?s)^(?!.* create:).*(kill|power-|torn-write)'

  rocksdb-unsynced-old-wal:
    product: rocksdb
    summary: With avoid_flush_during_recovery, a power loss after a reopening drops synced writes.
    affected: 11.8.1
    report: no report found
    symptom:
      check: 'recovery\.(keeps-synced-writes|loses-only-a-suffix)|deletes\.stay-deleted'
      text: 'avoid-flush-during-recovery=true'
      steps: 'power-loss|power-off|torn-write'

  rocksdb-flush-hangs:
    product: rocksdb
    summary: One of two overlapping flushes does not return.
    affected: 11.8.1
    report: https://github.com/facebook/rocksdb/issues/12094
    symptom:
      check: 'requests\.end-in-time'
      text: '(backup|flush|compact) did not return'
      steps: '(?s)column-families=2.*min-write-buffer-number-to-merge=2'

  xodus-compact-on-open:
    product: xodus
    summary: A crash during the compaction on opening silently loses commits.
    affected: 2.0.1
    report: no report found
    symptom:
      check: 'recovery\.keeps-synced-writes'
      steps: 'compact-on-open=on'

  xodus-backup-during-gc:
    product: xodus
    summary: The suspended garbage collector deletes files during a backup, which fails or is unreadable.
    affected: 2.0.1
    report: no report found
    unconfirmed: The unreadable backup was shown only with forced timing.
    symptom:
      check: 'backups\.are-consistent'
      text: 'FileNotFoundException|BlockNotFoundException'

  etcd-lost-snapshot:
    product: etcd
    summary: After a power loss, a member drops its received snapshot. On 3.5 it then serves an empty store.
    affected: 3.5.5
    also: "3.5.33"
    report: no report found
    symptom:
      check: 'replicas\.agree'
      text: 'diverged replicas'
      steps: '(?s)replace-member.*power-(loss|off)'

  rocksdb-torn-manifest:
    product: rocksdb
    summary: A torn append to the manifest keeps the database from opening.
    affected: 11.8.1
    report: no report found
    unconfirmed: A limit of the design, which loses no data. The tear was not shown on a real disk.
    symptom:
      check: 'recovery\.opens'
      text: 'checksum mismatch.*MANIFEST'
      steps: 'torn-write'

  zookeeper-first-snapshot:
    product: zookeeper
    summary: An unsynced first snapshot keeps new followers from starting.
    affected: 3.9.3
    also: ">=3.9.3 <3.9.7"
    unconfirmed: It was shown on 3.9.5 and 3.9.6, and is assumed for the releases before them.
    report: no report found
    symptom:
      check: 'cluster\..*'
      text: 'No snapshot found'
      steps: 'power-loss|power-off|torn-write'

  pebble-checkpoint-hole:
    product: pebble
    summary: A checkpoint has a later write, but lacks an earlier ingestion.
    affected: 2.1.7
    report: https://github.com/cockroachdb/pebble/pull/5177
    symptom:
      check: 'backups\.are-consistent'
      text: '(?s)hole in a backup.*ingest=true'

  derby-unsynced-recovery:
    product: derby
    summary: A recovery from a kill leaves pages unsynced, and a later power loss takes them.
    affected: 10.17.1.0
    report: no report found
    symptom:
      check: 'recovery\..*|integrity\.check-passes'
      steps: '(?s)^(?!.* create:).*kill.*power-(loss|off)'

  derby-stale-page:
    product: derby
    summary: In-place compression leaves a stale page, and a power loss takes the rows that reuse it.
    affected: 10.17.1.0
    report: no report found
    symptom:
      check: 'recovery\.keeps-synced-writes|integrity\.check-passes|requests\.succeed'
      text: 'missing write|X0X62|X0Y55|restoreLongRecordFromSlot'
      steps: '(?s)(compress-in-place|truncate-end).*power-(loss|off)'

  h2-stale-chunk-copy:
    product: h2
    summary: After a kill during a compaction, the next commit overwrites a live chunk.
    affected: 2.4.240
    also: "2.3.232"
    report: no report found
    symptom:
      check: 'recovery\.keeps-synced-writes'
      text: 'after an earlier crash'
      steps: 'crash-state \S+ compact-file: [^\n]*truncate'

  h2-killed-creation:
    product: h2
    summary: A kill between the two pages of the first write leaves a file that does not open.
    affected: 2.5.252
    also: ">=2.2.220"
    report: no report found
    unconfirmed: It was seen only in crash states, and nothing had been committed.
    symptom:
      check: 'recovery\.opens'
      text: 'failed at 4096'
      steps: 'crash-state kill create:'

  h2-clean-opening:
    product: h2
    summary: A kill in the first commit after a clean close takes the store back to an old version.
    affected: 2.4.240
    also: "2.3.232"
    report: no report found
    symptom:
      check: 'recovery\.keeps-synced-writes'
      text: '\(8192 B at 0\): not reached'
      steps: 'reopen\n(write unsynced[^\n]*\n)*crash-state kill \w+: [^\n]*overwrite store\.mv, write-header'

  rocksdb-unsynced-manifest:
    product: rocksdb
    summary: A recovery deletes tables before it syncs the manifest, and a power loss keeps the database from opening.
    affected: 11.8.1
    report: no report found
    symptom:
      check: 'recovery\.opens'
      text: '(?s)sst: No such file.*avoid-flush-during-recovery=true.*optimize-manifest-for-recovery=true'
      steps: 'crash-state power-loss\S* recover:'

  jgroups-raft-higher-term:
    product: jgroups-raft
    summary: A deposed leader never learns the newer term, and no write succeeds.
    affected: 1.1.4
    also: ">=1.1.0 <=1.1.6"
    report: no report found
    symptom:
      check: 'cluster\.answers-in-time'
      text: '(?s)^(?=.*set on node \d: [^;]*TimeoutException)(?=.*(knows no leader|leader=null))'
