# Known deviations of Apache Kafka from docs/contracts/log.md, each found by a check of this collection.
# The marks that end a transaction are lost where a partition has no leader at that moment (KAFKA-20734, case 531). 4.2.0 keeps them.
target: kafka
rows:
  - check: 140/rolled-back.are-not
    clause: R34
    seen: "What was rolled back is given to readers of committed records: the next transaction of the same client ends it, too."
    since: 4.3.1
    releases: ">4.2.0 <=4.3.1"
    kind: bug
    link: https://github.com/apache/kafka/pull/22680
    reproduce: ./jbang cases/140_transactions.java
    sometimes: true
  - check: 140/seen.whole-and-once
    clause: R35
    seen: "It is given to them in one of its partitions only."
    since: 4.3.1
    releases: ">4.2.0 <=4.3.1"
    kind: bug
    link: https://github.com/apache/kafka/pull/22680
    reproduce: ./jbang cases/140_transactions.java
    sometimes: true
  - check: 140/settled.none-is-open
    clause: R36
    seen: "Without a next one, it stays open for ever, and readers are given nothing that follows."
    since: 4.3.1
    releases: ">4.2.0 <=4.3.1"
    kind: bug
    link: https://github.com/apache/kafka/pull/22680
    reproduce: ./jbang cases/531_kafka_hanging_commit.java
    sometimes: true
  - check: 140/committed.are-read
    clause: R34
    seen: "So readers miss what was committed after it."
    since: 4.3.1
    releases: ">4.2.0 <=4.3.1"
    kind: bug
    link: https://github.com/apache/kafka/pull/22680
    reproduce: ./jbang cases/531_kafka_hanging_commit.java
    sometimes: true
  # The bug needs a partition without a leader, so the next rows cover only the topic with one replica.
  # A hunt still fails if the bug hits another partition, whose replicas were all down.
  - check: 144/rolled-back.are-not
    clause: R34
    seen: "After a lost abort marker, the producer's next commit exposes the aborted records."
    anomaly: aborted read
    key: "{text}-unreplicated-{text}"
    since: 4.3.1
    releases: ">4.2.0 <=4.3.1"
    kind: bug
    link: https://github.com/apache/kafka/pull/22680
    reproduce: ./jbang run_all.java 144 --faults kill --choose transactions=on
    sometimes: true
  - check: 144/committed.are-read
    clause: R34
    seen: "After a lost commit marker, the producer's next abort discards the committed records."
    anomaly: lost commit
    key: "{text}-unreplicated-{text}"
    since: 4.3.1
    releases: ">4.2.0 <=4.3.1"
    kind: bug
    link: https://github.com/apache/kafka/pull/22680
    reproduce: ./jbang run_all.java 144 --faults kill --choose transactions=on
    sometimes: true
  - check: 144/seen.whole-and-once
    clause: R35
    seen: "A marker is lost in only some partitions of a transaction."
    anomaly: partial read
    key: "{text}-unreplicated-{text}"
    since: 4.3.1
    releases: ">4.2.0 <=4.3.1"
    kind: bug
    link: https://github.com/apache/kafka/pull/22680
    reproduce: ./jbang run_all.java 144 --faults kill --choose transactions=on
    sometimes: true
  - check: 144/settled.none-is-open
    clause: R36
    seen: "A transaction whose marker is lost stays open."
    got: "{text}a transaction is open at {text}-unreplicated-{text}"
    since: 4.3.1
    releases: ">4.2.0 <=4.3.1"
    kind: bug
    link: https://github.com/apache/kafka/pull/22680
    reproduce: ./jbang run_all.java 144 --faults kill --choose transactions=on
    sometimes: true
  - check: 144/zombie.is-refused
    clause: R38
    seen: "The abort marker of a fenced producer is lost, so its records are read although its commit failed."
    anomaly: fenced commit
    key: "{text}-unreplicated-{text}"
    got: "{text}Commit[name=x{number}] (outcome unknown){text}"
    since: 4.3.1
    releases: ">4.2.0 <=4.3.1"
    kind: bug
    link: https://github.com/apache/kafka/pull/22680
    reproduce: ./jbang run_all.java 144 --faults kill --choose transactions=on
    sometimes: true
