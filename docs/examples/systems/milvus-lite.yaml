kind: system
services:
  db: {command: "milvus-lite server --data-dir {data} --host {client.host} --port {client.port}"}
  api: {command: "python3 ./milvus_app.py {client.host} {client.port} http://{db}", after: [db], restart: always}
write: {http: "POST http://{api}/{value}"}
delete: {http: "DELETE http://{api}/{value}"}
read: {http: "GET http://{api}/", unique: true, within-seconds: 180}
actions: {flush: {http: "PUT http://{api}/"}}
faults: {without: [power-loss]} # its log is not synced before an answer
