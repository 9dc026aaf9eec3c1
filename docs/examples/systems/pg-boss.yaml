kind: system
services:
  db: {bundled: postgres}
  api: {command: "node ./pg_boss_app.mjs {client.host} {client.port}", env: &db {DATABASE_URL: "postgres://{db.user}:{db.password}@{db}/postgres"}, restart: always}
  worker: {command: "node ./pg_boss_app.mjs", env: *db, ports: [], nodes: 2, after: [api], restart: always}
set-up: [{sql: "create table done (note text)"}]
write: {http: "POST http://{api}/{value}"}
read: {sql: "select note from done", within-seconds: 300}
