kind: system
services:
  db:
    command: sh -c 'mysqld --no-defaults --initialize-insecure --datadir={data}/db && sync && exec "$0" "$@"' mysqld --no-defaults --datadir={data}/db --bind-address={client.host} --port={client.port} --socket= --mysqlx=OFF
    restart-command: mysqld --no-defaults --datadir={data}/db --bind-address={client.host} --port={client.port} --socket= --mysqlx=OFF
    stops-within-seconds: 60
set-up: [{sql: "create table notes (note varchar(30) primary key)", url: "jdbc:mariadb://{db}/test?user=root&createDatabaseIfNotExist=true"}]
write: {sql: "insert into notes values ({value})"}
delete: {sql: "delete from notes where note = {value}"}
read: {sql: "select note from notes"}
actions: {rebuild: {sql: "alter table notes force"}, rotate: {sql: "flush binary logs"}}
