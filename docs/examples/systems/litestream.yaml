kind: system
services:
  app: {command: "python3 ./litestream_app.py {client.host} {client.port} {data}/notes.db"}
  backup: {command: "litestream replicate {app.data}/notes.db file://{scratch}/replica", ports: [], after: [app], restart: always}
write: {http: "POST http://{app}/{value}"}
read: {run: "f=$(mktemp -u) && litestream restore -o $f file://{scratch}/replica && sqlite3 $f 'select * from notes' && rm $f"}
actions: {checkpoint: {http: "POST http://{app}/checkpoint"}}
faults: {without: [power-loss]} # both processes use one disk, but a power loss would end only one of them
