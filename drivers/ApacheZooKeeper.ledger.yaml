# What Apache ZooKeeper is known not to keep of docs/contracts/key-value.md, as drivers/ApacheZooKeeper.java runs it. docs/results/servers.md says more.
# With ZOOKEEPER_LARGEST=8388608 these checks pass.
target: ApacheZooKeeper
rows:
  - check: 222/big-value.acked
    clause: K15
    seen: "A value of one byte less than 1 MiB ends the connection: the limit is on the whole request."
    got: "was \"unknown: org.apache.zookeeper.KeeperException$ConnectionLossException: {text}\""
    since: 3.9.5
    kind: choice
    link: https://zookeeper.apache.org/doc/current/zookeeperAdmin.html
    reproduce: ./jbang cases/222_kv_edge_data.java --driver drivers/ApacheZooKeeper.java
    unless: ZOOKEEPER_LARGEST
  - check: 222/oversize.stored-or-clearly-refused
    clause: K15
    seen: "A value above the limit ends the connection in place of being refused."
    got: "was \"unknown: org.apache.zookeeper.KeeperException$ConnectionLossException: {text}\""
    since: 3.9.5
    kind: choice
    link: https://zookeeper.apache.org/doc/current/zookeeperAdmin.html
    reproduce: ./jbang cases/222_kv_edge_data.java --driver drivers/ApacheZooKeeper.java
    unless: ZOOKEEPER_LARGEST
  - check: 248/cluster.no-node-ends-by-itself
    clause: K41
    seen: "A power loss leaves an unsynced transaction log empty, and the server does not start."
    got: "{text}EOFException{text}FileHeader.deserialize{text}FileTxnLog{text}"
    since: 3.9.5
    kind: bug
    link: https://issues.apache.org/jira/browse/ZOOKEEPER-1621
    reproduce: ./jbang run_all.java 248 --target zookeeper-kv --faults kill,power-loss,power-loss-at --minutes 10
    sometimes: true
  - check: 248/cluster.no-node-ends-by-itself
    clause: K41
    seen: "A restart does not sync the log that it replays. A power loss then leaves a gap, and the server does not start."
    cause: "java.lang.IllegalStateException: Committed proposal cached out of order: {text}"
    fault: [power-loss, power-loss-at, power-off-at, torn-write]
    since: 3.9.4
    releases: ">=3.9.4"
    kind: bug
    reproduce: ./jbang run_all.java 248 --target zookeeper-kv --faults kill,power-loss --choose fsync-ms=4 --minutes 10
    sometimes: true
