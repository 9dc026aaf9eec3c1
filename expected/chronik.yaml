# Known deviations of Chronik from docs/contracts/log.md, each found by a check of this collection.
# A row is strict: when its check passes, the row is out of date and the case fails. Only a race may be marked "sometimes".
# What every case is judged by at its end (r1 to r26) fails in some runs of any case with a fault: such a row has * for the case.
target: chronik
rows:
  - check: "*/r1.one-leader-per-term"
    clause: R1
    seen: "Two nodes lead in the same term, one after the other: a node that starts again has forgotten its vote."
    since: 2.10.4
    reproduce: ./jbang cases/130_all_nodes_killed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: "*/r2.terms-never-fall"
    clause: R2
    seen: "A node that starts again begins with term 0."
    since: 2.10.4
    reproduce: ./jbang cases/104_quorum_needed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: "*/r9.acked-is-readable"
    clause: R9
    seen: "Records that were acknowledged cannot be read any more."
    since: 2.10.4
    reproduce: ./jbang cases/102_leader_crash.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: "*/r10.once-and-in-order"
    clause: R10
    seen: "Records of one producer are read in another order than they were sent."
    since: 2.10.4
    reproduce: ./jbang cases/112_lagging_follower.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: "*/r12.replicas-agree"
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/103_leader_isolation.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: "*/r24.nodes-list-alike"
    clause: R24
    seen: "The nodes go on listing different topics or leaders."
    since: 2.10.4
    reproduce: ./jbang cases/103_leader_isolation.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: "*/r26.end-offsets-cover-acked"
    clause: R26
    seen: "The end of a partition is told as less than what was acknowledged, or not at all."
    since: 2.10.4
    reproduce: ./jbang cases/102_leader_crash.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 101/cluster.consensus-in-time
    clause: R3
    seen: "Once in a few dozen starts a node never opens its admin HTTP, and tells nobody who leads."
    since: 2.10.4
    reproduce: ./jbang cases/101_initial_election.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 102/cluster.in-sync-in-time
    clause: R23
    seen: "A partition whose leader was killed keeps the dead node as its leader."
    since: 2.10.4
    reproduce: ./jbang cases/102_leader_crash.java --target chronik --chronik-binary CHRONIK
  - check: 103/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/103_leader_isolation.java --target chronik --chronik-binary CHRONIK
  - check: 103/cut.minority-not-acked
    clause: R6
    seen: "A leader that is cut off from its quorum acknowledges writes of acks=all."
    since: 2.10.4
    reproduce: ./jbang cases/103_leader_isolation.java --target chronik --chronik-binary CHRONIK
  - check: 103/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/103_leader_isolation.java --target chronik --chronik-binary CHRONIK
  - check: 104/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/104_quorum_needed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 104/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/104_quorum_needed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 104/leader-lost.all-acked
    clause: R8
    seen: "A quorum that is back acknowledges nothing."
    since: 2.10.4
    reproduce: ./jbang cases/104_quorum_needed.java --target chronik --chronik-binary CHRONIK
  - check: 104/leader-lost.old-records-are-there
    clause: R9
    seen: "Records that were acknowledged cannot be read any more."
    since: 2.10.4
    reproduce: ./jbang cases/104_quorum_needed.java --target chronik --chronik-binary CHRONIK
  - check: 105/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/105_rapid_leader_changes.java --target chronik --chronik-binary CHRONIK
  - check: 107/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/107_simultaneous_failures.java --target chronik --chronik-binary CHRONIK --max-nodes 7
  - check: 107/four-down.not-acked
    clause: R6
    seen: "A leader that is cut off from its quorum acknowledges writes of acks=all."
    since: 2.10.4
    reproduce: ./jbang cases/107_simultaneous_failures.java --target chronik --chronik-binary CHRONIK --max-nodes 7
  - check: 108/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/108_random_failures.java --target chronik --chronik-binary CHRONIK --slow
    sometimes: true
  - check: 109/cluster.replica-in-time
    clause: R12
    seen: "A record that is acknowledged for acks=all is on the leader of its partition only, and stays there."
    since: 2.10.4
    reproduce: ./jbang cases/109_basic_replication.java --target chronik --chronik-binary CHRONIK
  - check: 109/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/109_basic_replication.java --target chronik --chronik-binary CHRONIK
  - check: 110/cluster.replica-in-time
    clause: R12
    seen: "A record that is acknowledged for acks=all is on the leader of its partition only, and stays there."
    since: 2.10.4
    reproduce: ./jbang cases/110_every_replica.java --target chronik --chronik-binary CHRONIK
  - check: 110/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/110_every_replica.java --target chronik --chronik-binary CHRONIK
  - check: 111/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/111_follower_restart.java --target chronik --chronik-binary CHRONIK
  - check: 111/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/111_follower_restart.java --target chronik --chronik-binary CHRONIK
  - check: 112/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/112_lagging_follower.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 112/cluster.replica-in-time
    clause: R12
    seen: "A record that is acknowledged for acks=all is on the leader of its partition only, and stays there."
    since: 2.10.4
    reproduce: ./jbang cases/112_lagging_follower.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 113/cluster.replica-in-time
    clause: R12
    seen: "A record that is acknowledged for acks=all is on the leader of its partition only, and stays there."
    since: 2.10.4
    reproduce: ./jbang cases/113_consistency.java --target chronik --chronik-binary CHRONIK
  - check: 113/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/113_consistency.java --target chronik --chronik-binary CHRONIK
  - check: 113/replica.all-hundred
    clause: R10
    seen: "A replica gives out records of one client more than once."
    since: 2.10.4
    reproduce: ./jbang cases/113_consistency.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 113/replica.each-client-in-order
    clause: R10
    seen: "A replica gives out records of one client more than once."
    since: 2.10.4
    reproduce: ./jbang cases/113_consistency.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 113/replica.one-checksum-on-all
    clause: R12
    seen: "Two reads of one replica return different records."
    since: 2.10.4
    reproduce: ./jbang run_all.java 113 --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 114/cluster.replica-in-time
    clause: R12
    seen: "A record that is acknowledged for acks=all is on the leader of its partition only, and stays there."
    since: 2.10.4
    reproduce: ./jbang cases/114_arbitrary_payloads.java --target chronik --chronik-binary CHRONIK
  - check: 114/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/114_arbitrary_payloads.java --target chronik --chronik-binary CHRONIK
  - check: 115/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/115_minority_cut_off.java --target chronik --chronik-binary CHRONIK
  - check: 115/cut.minority-not-acked
    clause: R6
    seen: "A leader that is cut off from its quorum acknowledges writes of acks=all."
    since: 2.10.4
    reproduce: ./jbang cases/115_minority_cut_off.java --target chronik --chronik-binary CHRONIK
  - check: 115/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/115_minority_cut_off.java --target chronik --chronik-binary CHRONIK
  - check: 116/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/116_majority_elects.java --target chronik --chronik-binary CHRONIK
  - check: 117/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/117_leader_in_minority.java --target chronik --chronik-binary CHRONIK
  - check: 117/cut.minority-not-acked
    clause: R6
    seen: "A leader that is cut off from its quorum acknowledges writes of acks=all."
    since: 2.10.4
    reproduce: ./jbang cases/117_leader_in_minority.java --target chronik --chronik-binary CHRONIK
  - check: 118/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/118_partition_healing.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 118/cluster.topic-in-time
    clause: R8
    seen: "A topic that the majority creates is led by a node that is cut off."
    since: 2.10.4
    reproduce: ./jbang cases/118_partition_healing.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 119/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/119_even_split.java --target chronik --chronik-binary CHRONIK --max-nodes 7
  - check: 119/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/119_even_split.java --target chronik --chronik-binary CHRONIK --max-nodes 7
  - check: 120/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/120_cascading_partitions.java --target chronik --chronik-binary CHRONIK --max-nodes 7
  - check: 121/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/121_flapping_links.java --target chronik --chronik-binary CHRONIK
  - check: 121/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/121_flapping_links.java --target chronik --chronik-binary CHRONIK
  # Case 122 of earlier releases reaches these checks.
  - check: 122/slow-follower.slower-by-ms
    clause: R6
    seen: "Acknowledgements of acks=all do not wait for any follower: slow links between nodes do not slow them."
    since: 2.10.4
    reproduce: ./jbang cases/122_latency.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 122/slow-leader.slower-by-ms
    clause: R6
    seen: "Acknowledgements of acks=all do not wait for any follower: slow links between nodes do not slow them."
    since: 2.10.4
    reproduce: ./jbang cases/122_latency.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 123/cluster.consensus-in-time
    clause: R19
    seen: "Followers that cannot dial their leader still hear of it, so that no other one is elected, and it serves nobody."
    since: 2.10.4
    reproduce: ./jbang cases/123_one_way_cuts.java --target chronik --chronik-binary CHRONIK
  - check: 124/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/124_black_hole.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 124/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/124_black_hole.java --target chronik --chronik-binary CHRONIK
  - check: 124/silence.minority-not-acked
    clause: R6
    seen: "A leader that is cut off from its quorum acknowledges writes of acks=all."
    since: 2.10.4
    reproduce: ./jbang cases/124_black_hole.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 125/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/125_total_cut.java --target chronik --chronik-binary CHRONIK
  - check: 126/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/126_bridge.java --target chronik --chronik-binary CHRONIK
  - check: 126/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/126_bridge.java --target chronik --chronik-binary CHRONIK
  - check: 127/cluster.in-sync-in-time
    clause: R23
    seen: "A partition whose leader was killed keeps the dead node as its leader."
    since: 2.10.4
    reproduce: ./jbang cases/127_crash_under_load.java --target chronik --chronik-binary CHRONIK
  - check: 128/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/128_min_insync_replicas.java --target chronik --chronik-binary CHRONIK
  - check: 128/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/128_min_insync_replicas.java --target chronik --chronik-binary CHRONIK
  - check: 129/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/129_rolling_restarts.java --target chronik --chronik-binary CHRONIK --slow
  - check: 130/cluster.in-sync-in-time
    clause: R23
    seen: "A partition whose leader was killed keeps the dead node as its leader."
    since: 2.10.4
    reproduce: ./jbang cases/130_all_nodes_killed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 130/read.at-its-offset
    clause: R21
    seen: "After all nodes were killed and started, acknowledged records are gone."
    since: 2.10.4
    reproduce: ./jbang cases/130_all_nodes_killed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 130/read.byte-for-byte
    clause: R21
    seen: "After all nodes were killed and started, acknowledged records are gone."
    since: 2.10.4
    reproduce: ./jbang cases/130_all_nodes_killed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 130/read.every-record-once-in-order
    clause: R21
    seen: "After all nodes were killed and started, acknowledged records are gone."
    since: 2.10.4
    reproduce: ./jbang cases/130_all_nodes_killed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 130/replica.at-its-offset
    clause: R21
    seen: "After all nodes were killed and started, acknowledged records are gone."
    since: 2.10.4
    reproduce: ./jbang cases/130_all_nodes_killed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 130/replica.byte-for-byte
    clause: R21
    seen: "After all nodes were killed and started, acknowledged records are gone."
    since: 2.10.4
    reproduce: ./jbang cases/130_all_nodes_killed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 130/replica.every-record-once-in-order
    clause: R21
    seen: "After all nodes were killed and started, acknowledged records are gone."
    since: 2.10.4
    reproduce: ./jbang cases/130_all_nodes_killed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 130/restarted.term-is-not-lower
    clause: R2
    seen: "A cluster that starts again begins with term 0, and may elect in a lower term than before."
    since: 2.10.4
    reproduce: ./jbang cases/130_all_nodes_killed.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 131/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/131_returning_follower.java --target chronik --chronik-binary CHRONIK
  - check: 131/cut.same-partition-leader
    clause: R17
    seen: "A topic is told to be led by the follower that is cut off."
    since: 2.10.4
    reproduce: ./jbang cases/131_returning_follower.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 131/r12.replicas-agree
    clause: R12
    seen: "Records that were acknowledged are on the leader of their partition only."
    since: 2.10.4
    reproduce: ./jbang cases/131_returning_follower.java --target chronik --chronik-binary CHRONIK
  - check: 132/cluster.group-reads-in-time
    clause: R25
    seen: "A group is not given all records that were acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/132_many_partitions.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 132/cluster.in-sync-in-time
    clause: R23
    seen: "A partition whose leader was killed keeps the dead node as its leader."
    since: 2.10.4
    reproduce: ./jbang cases/132_many_partitions.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 133/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang cases/133_random_links_and_nodes.java --target chronik --chronik-binary CHRONIK --slow
    sometimes: true
  - check: 133/cluster.step-down-in-time
    clause: R7
    seen: "A leader without a quorum goes on claiming to lead."
    since: 2.10.4
    reproduce: ./jbang cases/133_random_links_and_nodes.java --target chronik --chronik-binary CHRONIK --slow
    sometimes: true
  # Case 134 of earlier releases reaches these checks.
  - check: 134/before.2-mib-refused-by-the-usual-limit
    clause: "134"
    seen: "The usual limit of a record, 1 MiB, is not kept."
    since: 2.10.4
    reproduce: ./jbang cases/134_big_records.java --target chronik --chronik-binary CHRONIK
  - check: 134/cluster.in-sync-in-time
    clause: R23
    seen: "A partition whose leader was killed keeps the dead node as its leader."
    since: 2.10.4
    reproduce: ./jbang cases/134_big_records.java --target chronik --chronik-binary CHRONIK
  - check: 135/cluster.connections-in-time
    clause: R15
    seen: "After the links are back, nodes neither list the same topics nor connect to each other within the bound."
    since: 2.10.4
    reproduce: ./jbang cases/135_minority_metadata.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 135/cluster.topic-in-time
    clause: R8
    seen: "A topic that the majority creates is led by a node that is cut off."
    since: 2.10.4
    reproduce: ./jbang cases/135_minority_metadata.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 135/cut.adds-no-partition
    clause: R6
    seen: "A leader that is cut off from its quorum completes changes of metadata."
    since: 2.10.4
    reproduce: ./jbang cases/135_minority_metadata.java --target chronik --chronik-binary CHRONIK
  - check: 135/cut.creates-no-topic
    clause: R6
    seen: "A leader that is cut off from its quorum completes changes of metadata."
    since: 2.10.4
    reproduce: ./jbang cases/135_minority_metadata.java --target chronik --chronik-binary CHRONIK
  - check: 135/cut.deletes-no-topic
    clause: R6
    seen: "A leader that is cut off from its quorum completes changes of metadata."
    since: 2.10.4
    reproduce: ./jbang cases/135_minority_metadata.java --target chronik --chronik-binary CHRONIK
  - check: 135/healed.lists-no-refused-partition
    clause: R24
    seen: "What a leader did without a quorum stays visible at some nodes, and what the majority did is not visible at others."
    since: 2.10.4
    reproduce: ./jbang cases/135_minority_metadata.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 135/healed.lists-no-refused-topic
    clause: R24
    seen: "What a leader did without a quorum stays visible at some nodes, and what the majority did is not visible at others."
    since: 2.10.4
    reproduce: ./jbang cases/135_minority_metadata.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 135/healed.lists-the-majoritys-topic
    clause: R24
    seen: "What a leader did without a quorum stays visible at some nodes, and what the majority did is not visible at others."
    since: 2.10.4
    reproduce: ./jbang cases/135_minority_metadata.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 135/healed.lists-the-topic-that-was-kept
    clause: R24
    seen: "What a leader did without a quorum stays visible at some nodes, and what the majority did is not visible at others."
    since: 2.10.4
    reproduce: ./jbang cases/135_minority_metadata.java --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 138/cluster.in-sync-in-time
    clause: R14
    seen: "Followers do not get the records that the leader of a partition acknowledged."
    since: 2.10.4
    reproduce: ./jbang run_all.java 138 --target chronik --chronik-binary CHRONIK
    got: "{text}of which nodes hold so many{text}"
    sometimes: true
  - check: 142/confirmed.is-there
    clause: R9
    seen: "Acknowledged records are gone after the restarts that follow each clock jump."
    since: 2.10.4
    reproduce: ./jbang run_all.java 142 --target chronik --chronik-binary CHRONIK
    sometimes: true
  - check: 144/r13.reads-stay
    clause: R13
    seen: "Records that were read are gone after a node was killed."
    since: 2.10.4
    reproduce: ./jbang run_all.java 144 --target chronik --chronik-binary CHRONIK
    got: "{text}which is gone at the end{text}"
    sometimes: true
  - check: 144/group.skips-nothing
    clause: R25
    seen: "A fetch leaves out records, so a consumer skips their offsets."
    since: 2.10.4
    reproduce: ./jbang run_all.java 144 --target chronik --chronik-binary CHRONIK
    got: "jump in partition {text}"
    sometimes: true
  - check: 144/offsets.are-resumed
    clause: R43
    seen: "After a node was killed, a group resumes before its committed offsets, or after records that are lost."
    since: 2.10.4
    reproduce: ./jbang run_all.java 144 --target chronik --chronik-binary CHRONIK
    got:
      - "uncommitted offset in partition {text}"
      - "lost commit in partition {text}"
    sometimes: true
  - check: 144/offsets.are-kept
    clause: R43
    seen: "After a node was killed, a group resumes before its committed offsets, or after records that are lost."
    since: 2.10.4
    reproduce: ./jbang run_all.java 144 --target chronik --chronik-binary CHRONIK
    got: "lost commit in partition {text}"
    sometimes: true
