kind: system
services:
  db:
    command: java -p {here}/questdb.jar -m io.questdb/io.questdb.ServerMain -d {data}
    env: {QDB_HTTP_NET_BIND_TO: "{client}", QDB_CAIRO_COMMIT_MODE: sync, QDB_PG_ENABLED: "false", QDB_LINE_TCP_ENABLED: "false", QDB_HTTP_MIN_ENABLED: "false", QDB_TELEMETRY_ENABLED: "false", QDB_CAIRO_WRITER_DATA_APPEND_PAGE_SIZE: 64k}
set-up: [{http: "GET http://{db}/exec?query=create table notes (note varchar, t timestamp) timestamp(t) partition by day wal"}]
write: {http: "GET http://{db}/exec?query=insert into notes values ('{value}', now())"}
read: {http: "GET http://{db}/exec?query=select note from notes", unique: true}
