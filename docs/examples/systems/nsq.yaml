kind: system
services:
  nsqd:
    command: nsqd --http-address {client} --tcp-address {tcp} --data-path {data} --mem-queue-size 0 --sync-every 1 --max-bytes-per-file 4096
    ports: [client, tcp]
set-up:
  - {http: "POST http://{nsqd}/topic/create?topic=t"}
  - {http: "POST http://{nsqd}/channel/create?topic=t&channel=c"}
write: {http: "POST http://{nsqd}/pub?topic=t", body: "{value}"}
read: {run: "nsq_tail --topic t --channel c --nsqd-tcp-address {nsqd.tcp}", consumes: true}
# only a clean shutdown saves the messages in transit, and message ids need a clock that never goes back
faults: {without: [kill, power-loss, clock-step]}
