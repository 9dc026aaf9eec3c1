# What Apache ActiveMQ Artemis is known not to keep of docs/contracts/queue.md, as drivers/Artemis.java runs it.
target: Artemis
rows:
  - check: 715/limit.is-lifted
    clause: Q19
    seen: "An address that is full goes on refusing messages after its max-size-messages was set to -1."
    got: "was \"refused: {text} is full{text}\""
    since: 2.57.0
    releases: "<=2.57.0"
    kind: bug
    reproduce: ./jbang cases/715_queue_changes_under_load.java
  - check: 715/history.none-lost
    clause: Q1
    seen: "An acknowledgement races with the rollback of a lost session, and its message stays in delivery until a restart."
    anomaly: lost message
    got: "lost message of {text} did not come again after its consumer was cut off{text}"
    since: 2.57.0
    releases: "<=2.57.0"
    kind: bug
    reproduce: ./jbang docs/discoveries/artemis-acknowledgement-race/ArtemisStrandsAMessage.java
    sometimes: true
  - check: 717/history.none-lost
    clause: Q11
    seen: "The address.txt of a paging folder is never fsynced. A power loss empties it, and the pages are skipped."
    got: "lost message of {text}AMQ222285: File address.txt at {text} is empty{text}"
    since: 2.57.0
    releases: "<=2.57.0"
    kind: bug
    reproduce: ./jbang run_all.java 717 --faults power-loss --choose page-at-bytes=5000
    sometimes: true
