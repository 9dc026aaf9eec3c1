kind: system
services:
  db:
    command: couchdb
    env: {COUCHDB_INI_FILES: "etc/default.ini {data}/local.ini", COUCHDB_ARGS_FILE: "{data}/vm.args"}
    ready: http://{client}/_up
    files:
      vm.args: +Bd -noinput +sbwt none +sbwtdcpu none +sbwtdio none
      local.ini: |
        [couchdb]
        uuid = 1
        database_dir = {data}
        view_index_dir = {data}
        [chttpd]
        bind_address = {client.host}
        port = {client.port}
        [chttpd_auth]
        secret = 1
        [admins]
        me = -hashed-8152bc582f58c854f580cb101d3182813dec4afe,salt
set-up: [{http: "PUT http://{db}/notes", headers: &login {authorization: "Basic bWU6c2VjcmV0", content-type: application/json}}]
write: {http: "PUT http://{db}/notes/{value}", headers: *login, body: {a: b}}
read: {http: "GET http://{db}/notes/_all_docs", headers: *login}
actions: {compact: {http: "POST http://{db}/notes/_compact", headers: *login}}
