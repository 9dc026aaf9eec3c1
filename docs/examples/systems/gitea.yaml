kind: system
services:
  git:
    command: sh -c 'gitea migrate && gitea admin user create --username me --password no-secret --email me@example.org --must-change-password=false && exec gitea web'
    restart-command: gitea web
    env: {GITEA_WORK_DIR: "{data}"}
    stops-within-seconds: 70
    files:
      custom/conf/app.ini: |
        [database]
        DB_TYPE = sqlite3
        [server]
        HTTP_ADDR = {client.host}
        HTTP_PORT = {client.port}
        [security]
        INSTALL_LOCK = true
        [api]
        MAX_RESPONSE_ITEMS = 100000
set-up: [{http: "POST http://{git}/api/v1/user/repos", headers: &login {authorization: "Basic bWU6bm8tc2VjcmV0"}, body: {name: notes}}]
write: {http: "POST http://{git}/api/v1/repos/me/notes/issues", headers: *login, body: {title: "{value}"}}
read: {http: "GET http://{git}/api/v1/repos/me/notes/issues?limit=100000"}
faults: {without: [power-loss]} # it does not sync its repositories
