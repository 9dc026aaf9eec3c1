kind: system
services:
  db: {bundled: postgres}
  app: {command: "python3 ./dbos_app.py {client.host} {client.port}", env: {DATABASE_URL: "postgresql://{db.user}:{db.password}@{db}/postgres"}, restart: always}
set-up: [{sql: "create table done (note text)"}]
write: {http: "POST http://{app}/{value}"}
read: {sql: "select note from done", within-seconds: 300}
