kind: system
services:
  web:
    command: sh -c 'sqlite3 {data}/db.db "create table if not exists notes (note)" && exec datasette {data}/db.db -h {client.host} -p {client.port} -m {data}/metadata.yaml'
    files: {metadata.yaml: "databases: {db: {queries: {add: {sql: 'insert into notes values (:note)', write: true}}}}"}
write: {http: "POST http://{web}/db/add.json", body: {note: "{value}", _json: 1}, expect: '"ok": true'}
read: {http: "GET http://{web}/db/notes.csv?_stream=on&_size=max", unique: true}
faults: {without: [power-loss]} # SQLite's default journal may undo the last commit
