kind: system
services:
  db: {command: "chroma run --path {data} --host {client.host} --port {client.port}"}
settings: {all: [api/v2/tenants/default_tenant/databases/default_database/collections]}
set-up:
  - http: POST http://{db}/{all}
    body: {name: notes, configuration: {hnsw: {sync_threshold: 10}}}
    save: {notes: /id}
write: {http: "POST http://{db}/{all}/{notes}/add", body: {ids: ["{value}"], embeddings: [[1, 2]]}}
read: {http: "POST http://{db}/{all}/{notes}/get", body: {include: [embeddings]}}
