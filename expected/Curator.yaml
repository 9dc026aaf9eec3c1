# Known deviations of ZooKeeper with Curator from docs/contracts/coordination.md. docs/results/servers.md describes them.
target: Curator
rows:
  - check: 767/cluster.no-node-ends-by-itself
    clause: L11
    seen: "A power loss leaves an unsynced transaction log empty, and the server does not start."
    got: "{text}EOFException{text}FileHeader.deserialize{text}FileTxnLog{text}"
    since: 3.9.5
    kind: bug
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-1621
    reproduce: ./jbang run_all.java 767 --faults kill,power-loss,power-loss-at --minutes 10
    sometimes: true
  - check: 767/cluster.no-node-ends-by-itself
    clause: L11
    seen: "A restart does not sync the log that it replays. A power loss then leaves a gap, and the server does not start."
    cause: "java.lang.IllegalStateException: Committed proposal cached out of order: {text}"
    fault: [power-loss, power-loss-at, power-off-at, torn-write]
    since: 3.9.4
    releases: ">=3.9.4"
    kind: bug
    reproduce: ./jbang run_all.java 767 --faults kill,power-loss --choose fsync-ms=4 --minutes 10
    sometimes: true
