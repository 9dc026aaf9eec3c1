# Known deviations of ferrium-server from docs/contracts/key-value.md, each found by a check of this collection.
# A row is strict: when its check passes, the row is out of date and the case fails. Only a race may be marked "sometimes".
target: ferrium
rows:
  - check: "*/k23.terms-never-fall"
    clause: K23
    seen: "A node that was started again tells term 0 until it has read its vote."
    since: c5a0f45
    reproduce: ./jbang cases/214_kv_learner.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 210/cluster.leader-in-time
    clause: K18
    seen: "A node that starts after its log was purged takes part no more: it looks for entry 0, and shuts its Raft down."
    since: c5a0f45
    reproduce: ./jbang cases/210_kv_orderly_restart.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 210/k9.members-hold-the-same
    clause: K18
    seen: "A node that starts after its log was purged takes part no more: it looks for entry 0, and shuts its Raft down."
    since: c5a0f45
    reproduce: ./jbang cases/210_kv_orderly_restart.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 210/stop.ends-in-time-ms
    clause: K17
    seen: "After SIGTERM a node waits half a minute for connections that are kept alive."
    since: c5a0f45
    reproduce: ./jbang cases/210_kv_orderly_restart.java --target ferrium --ferrium-binary FERRIUM
  - check: 215/other-address.is-refused
    clause: K21
    seen: "A member's id with another address is accepted as a learner; the membership stays as it was."
    since: c5a0f45
    reproduce: ./jbang cases/215_kv_membership.java --target ferrium --ferrium-binary FERRIUM
  - check: 216/cluster.leader-in-time
    clause: K26
    seen: "A node with a bad certificate still dials the others, and may win their votes; then no client reaches the leader."
    since: c5a0f45
    reproduce: ./jbang cases/216_kv_bad_certificates.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 216/expired.others-serve
    clause: K26
    seen: "A node with a bad certificate still dials the others, and may win their votes; then no client reaches the leader."
    since: c5a0f45
    reproduce: ./jbang cases/216_kv_bad_certificates.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 216/foreign.others-serve
    clause: K26
    seen: "A node with a bad certificate still dials the others, and may win their votes; then no client reaches the leader."
    since: c5a0f45
    reproduce: ./jbang cases/216_kv_bad_certificates.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 216/k9.members-hold-the-same
    clause: K26
    seen: "A node with a bad certificate still dials the others, and may win their votes; then no client reaches the leader."
    since: c5a0f45
    reproduce: ./jbang cases/216_kv_bad_certificates.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 216/not-yet-valid.others-serve
    clause: K26
    seen: "A node with a bad certificate still dials the others, and may win their votes; then no client reaches the leader."
    since: c5a0f45
    reproduce: ./jbang cases/216_kv_bad_certificates.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 216/other-host.others-serve
    clause: K26
    seen: "A node with a bad certificate still dials the others, and may win their votes; then no client reaches the leader."
    since: c5a0f45
    reproduce: ./jbang cases/216_kv_bad_certificates.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 216/self-signed.others-serve
    clause: K26
    seen: "A node with a bad certificate still dials the others, and may win their votes; then no client reaches the leader."
    since: c5a0f45
    reproduce: ./jbang cases/216_kv_bad_certificates.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 220/cluster.leader-in-time
    clause: K18
    seen: "A node that starts after its log was purged takes part no more: it looks for entry 0, and shuts its Raft down."
    since: c5a0f45
    reproduce: ./jbang cases/220_kv_certificate_rotation.java --target ferrium --ferrium-binary FERRIUM --slow
    sometimes: true
  - check: 220/k9.members-hold-the-same
    clause: K18
    seen: "A node that starts after its log was purged takes part no more: it looks for entry 0, and shuts its Raft down."
    since: c5a0f45
    reproduce: ./jbang cases/220_kv_certificate_rotation.java --target ferrium --ferrium-binary FERRIUM --slow
    sometimes: true
  - check: 221/k9.members-hold-the-same
    clause: K31
    seen: "Under load alone a read is refused now and then, since the leader hears of no quorum."
    since: c5a0f45
    reproduce: ./jbang cases/221_kv_load.java --target ferrium --ferrium-binary FERRIUM --slow
    sometimes: true
  - check: 221/load.nothing-failed
    clause: K31
    seen: "Under load alone a read is refused now and then, since the leader hears of no quorum."
    since: c5a0f45
    reproduce: ./jbang cases/221_kv_load.java --target ferrium --ferrium-binary FERRIUM --slow
    sometimes: true
  - check: 222/cluster.leader-in-time
    clause: K15
    seen: "A value of 3 MiB by gRPC is taken and cannot be sent to followers, whose limit of a body is 2 MiB: nothing is served any more."
    since: c5a0f45
    reproduce: ./jbang cases/222_kv_edge_data.java --target ferrium --ferrium-binary FERRIUM
  - check: 222/cluster.no-node-ends-by-itself
    clause: K15
    seen: "The leader resends a request that exceeds the body limit without a pause, and its memory grows without bound."
    since: c5a0f45
    kind: bug
    reproduce: ./jbang run_all.java 222 --target ferrium --ferrium-binary FERRIUM
    got: "{text} grew to {number} MiB in {text}"
    sometimes: true
  - check: 222/k23.one-leader-per-term
    clause: K23
    seen: "After a value of 3 MiB there are two leaders in one term."
    since: c5a0f45
    reproduce: ./jbang cases/222_kv_edge_data.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 222/k9.members-hold-the-same
    clause: K15
    seen: "A value of 3 MiB by gRPC is taken and cannot be sent to followers, whose limit of a body is 2 MiB: nothing is served any more."
    since: c5a0f45
    reproduce: ./jbang cases/222_kv_edge_data.java --target ferrium --ferrium-binary FERRIUM
  - check: 222/oversize.cluster-stays-healthy
    clause: K15
    seen: "A value of 3 MiB by gRPC is taken and cannot be sent to followers, whose limit of a body is 2 MiB: nothing is served any more."
    since: c5a0f45
    reproduce: ./jbang cases/222_kv_edge_data.java --target ferrium --ferrium-binary FERRIUM
  - check: 222/oversize.stored-or-clearly-refused
    clause: K15
    seen: "A value of 3 MiB by gRPC is taken and cannot be sent to followers, whose limit of a body is 2 MiB: nothing is served any more."
    since: c5a0f45
    reproduce: ./jbang cases/222_kv_edge_data.java --target ferrium --ferrium-binary FERRIUM
  - check: 223/wrong-method.tells-why
    clause: K16
    seen: "404 without a word for what no route takes."
    since: c5a0f45
    reproduce: ./jbang cases/223_kv_bad_requests.java --target ferrium --ferrium-binary FERRIUM
  - check: 223/wrong-path.tells-why
    clause: K16
    seen: "404 without a word for what no route takes."
    since: c5a0f45
    reproduce: ./jbang cases/223_kv_bad_requests.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/authorities-not-there.exits-1
    clause: K33
    seen: "--validate-config looks at nothing that TLS needs: files that are not there pass."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/authorities-not-there.is-named
    clause: K33
    seen: "The message names the file, not the key that names it; --validate-config says nothing."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/certificate-not-there.exits-1
    clause: K33
    seen: "--validate-config looks at nothing that TLS needs: files that are not there pass."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/certificate-not-there.is-named
    clause: K33
    seen: "The message names the file, not the key that names it; --validate-config says nothing."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/election-min-above-max.is-named
    clause: K33
    seen: "The message has the words of the key with spaces between them, not the key."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/election-min-equals-max.is-named
    clause: K33
    seen: "The message has the words of the key with spaces between them, not the key."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/equal-addresses.is-named
    clause: K33
    seen: "The message speaks of HTTP and gRPC addresses, and names no key."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/key-not-there.exits-1
    clause: K33
    seen: "--validate-config looks at nothing that TLS needs: files that are not there pass."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/key-not-there.is-named
    clause: K33
    seen: "The message names the file, not the key that names it; --validate-config says nothing."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/no-authorities.exits-1
    clause: K33
    seen: "--validate-config looks at nothing that TLS needs: files that are not named pass."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/no-authorities.is-named
    clause: K33
    seen: "--validate-config looks at nothing that TLS needs: files that are not named pass."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/no-certificate.exits-1
    clause: K33
    seen: "--validate-config looks at nothing that TLS needs: files that are not named pass."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/no-certificate.is-named
    clause: K33
    seen: "--validate-config looks at nothing that TLS needs: files that are not named pass."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/no-key.exits-1
    clause: K33
    seen: "--validate-config looks at nothing that TLS needs: files that are not named pass."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 224/no-key.is-named
    clause: K33
    seen: "--validate-config looks at nothing that TLS needs: files that are not named pass."
    since: c5a0f45
    reproduce: ./jbang cases/224_kv_configuration_errors.java --target ferrium --ferrium-binary FERRIUM
  - check: 227/delete.exactly-one-removed-it
    clause: K12
    seen: "What a delete tells of existed is read before it is proposed: several deletes remove one value."
    since: c5a0f45
    reproduce: ./jbang cases/227_kv_one_key.java --target ferrium --ferrium-binary FERRIUM
  - check: 227/k4.history-is-linearizable
    clause: K12
    seen: "What a delete tells of existed is read before it is proposed: several deletes remove one value."
    since: c5a0f45
    reproduce: ./jbang cases/227_kv_one_key.java --target ferrium --ferrium-binary FERRIUM
  - check: 227/k4.nothing-is-wrong-at-first-sight
    clause: K12
    seen: "What a delete tells of existed is read before it is proposed: several deletes remove one value."
    since: c5a0f45
    reproduce: ./jbang cases/227_kv_one_key.java --target ferrium --ferrium-binary FERRIUM
  - check: 228/batch.acked
    clause: K10
    seen: "A batch is proposed pair by pair, so that a thousand pairs may not end within the time of a request."
    since: c5a0f45
    reproduce: ./jbang cases/228_kv_batches.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 228/batch.counts-its-pairs
    clause: K10
    seen: "A batch is proposed pair by pair, so that a thousand pairs may not end within the time of a request."
    since: c5a0f45
    reproduce: ./jbang cases/228_kv_batches.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 228/batch.every-pair-is-there-at-once
    clause: K10
    seen: "A batch is proposed pair by pair, so that readers see a part of it."
    since: c5a0f45
    reproduce: ./jbang cases/228_kv_batches.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 228/k4.history-is-linearizable
    clause: K10
    seen: "A batch is proposed pair by pair, so that readers see a part of it."
    since: c5a0f45
    reproduce: ./jbang cases/228_kv_batches.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 228/k4.nothing-is-wrong-at-first-sight
    clause: K10
    seen: "A batch is proposed pair by pair, so that readers see a part of it."
    since: c5a0f45
    reproduce: ./jbang cases/228_kv_batches.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 228/k9.members-hold-the-same
    clause: K10
    seen: "A batch is proposed pair by pair, so that readers see a part of it."
    since: c5a0f45
    reproduce: ./jbang cases/228_kv_batches.java --target ferrium --ferrium-binary FERRIUM
    sometimes: true
  - check: 229/cluster.write-in-time
    clause: K18
    seen: "A node that starts after its log was purged takes part no more: it looks for entry 0, and shuts its Raft down."
    since: c5a0f45
    reproduce: ./jbang cases/229_kv_snapshot.java --target ferrium --ferrium-binary FERRIUM --slow
  - check: 229/k9.members-hold-the-same
    clause: K18
    seen: "A node that starts after its log was purged takes part no more: it looks for entry 0, and shuts its Raft down."
    since: c5a0f45
    reproduce: ./jbang cases/229_kv_snapshot.java --target ferrium --ferrium-binary FERRIUM --slow
  - check: 234/all.acked-key-is-there
    clause: K37
    seen: "The setting sync_writes is never read, so a power loss takes acknowledged writes."
    since: c5a0f45
    kind: bug
    reproduce: ./jbang run_all.java 234 --target ferrium --ferrium-binary FERRIUM
    got: 'was "absent"'
    sometimes: true
  - check: 234/leader.acked-key-is-there
    clause: K37
    seen: "The setting sync_writes is never read, so a power loss takes acknowledged writes."
    since: c5a0f45
    kind: bug
    reproduce: ./jbang run_all.java 234 --target ferrium --ferrium-binary FERRIUM
    got: 'was "absent"'
    sometimes: true
  - check: 234/k4.nothing-is-wrong-at-first-sight
    clause: K37
    seen: "The setting sync_writes is never read, so a power loss takes acknowledged writes."
    since: c5a0f45
    kind: bug
    reproduce: ./jbang run_all.java 234 --target ferrium --ferrium-binary FERRIUM
    got: "{text}lost acknowledged write of {text}"
    sometimes: true
  - check: 234/k4.history-is-linearizable
    clause: K37
    seen: "The setting sync_writes is never read, so a power loss takes acknowledged writes."
    since: c5a0f45
    kind: bug
    reproduce: ./jbang run_all.java 234 --target ferrium --ferrium-binary FERRIUM
    got:
      - "was not: lost acknowledged write of {text}"
      - "was not: acknowledged then gone of {text}"
    sometimes: true
  - check: 244/cluster.no-node-ends-by-itself
    clause: K18
    seen: "The leader resends a snapshot that exceeds the body limit without a pause, and its memory grows without bound."
    since: c5a0f45
    kind: bug
    reproduce: ./jbang run_all.java 244 --target ferrium --ferrium-binary FERRIUM
    got: "{text} grew to {number} MiB in {text}"
    sometimes: true
  - check: 244/fill.acked
    clause: K31
    seen: "The leader serializes its snapshot for a dead follower without a pause, and writes of an unoptimized build time out."
    since: c5a0f45
    kind: bug
    reproduce: ./jbang run_all.java 244 --target ferrium --ferrium-binary FERRIUM
    got: "{text}DEADLINE_EXCEEDED{text}"
    sometimes: true
  - check: 248/history.is-linearizable
    clause: K37
    seen: "The setting sync_writes is never read, so a power loss takes acknowledged writes."
    since: c5a0f45
    kind: bug
    reproduce: ./jbang run_all.java 248 --target ferrium --ferrium-binary FERRIUM
    got: ["was not: lost acknowledged write of {text}", "was not: acknowledged then gone of {text}"]
    sometimes: true
  - check: 248/cluster.catches-up-in-time
    clause: K18
    seen: "A follower that lags by more than 2 MiB never catches up, since the leader's request exceeds its body limit."
    since: c5a0f45
    kind: bug
    reproduce: ./jbang run_all.java 248 --target ferrium --ferrium-binary FERRIUM
    got: "{text}it has applied {number}, and the leader {number}"
    sometimes: true
