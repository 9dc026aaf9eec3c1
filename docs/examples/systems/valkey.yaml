kind: system
services:
  primary:
    command: valkey-server --dir {data} --bind {client.host} --port {client.port} --protected-mode no --appendonly yes --appendfsync always
  replica:
    command: valkey-server --dir {data} --bind {client.host} --port {client.port} --protected-mode no --appendonly yes --replicaof {primary.host} {primary.port}
write: {tcp: "{primary}", send: "SADD s {value}\r\n", expect: "^:1"}
delete: {tcp: "{primary}", send: "SREM s {value}\r\n", expect: "^:[01]"}
read: {run: "valkey-cli -e -u redis://{each} smembers s", each: [primary, replica]}
actions: {rewrite: {tcp: "{primary}", send: "BGREWRITEAOF\r\n", expect: "^\\+"}}
faults: {without: [torn-write]} # after a torn append, the operator must run valkey-check-aof
