kind: system
services:
  restate:
    command: restate-server --base-dir {data} --node-name one --default-num-partitions 1
    ports: [client, admin, fabric]
    env: {RESTATE_LISTEN_MODE: tcp, RESTATE_DISABLE_TELEMETRY: "true", RESTATE_BIND_ADDRESS: "{fabric}", RESTATE_ADVERTISED_ADDRESS: "http://{fabric}", RESTATE_INGRESS__BIND_ADDRESS: "{client}", RESTATE_ADMIN__BIND_ADDRESS: "{admin}"}
    ready: http://{admin}/health
    stops-within-seconds: 70
  notes: {command: "node ./restate_app.mjs {client.host} {client.port}"}
set-up: [{http: "POST http://{restate.admin}/deployments", body: {uri: "http://{notes}"}}]
write: {http: "POST http://{restate}/notes/all/add/send", body: '"{value}"', headers: {content-type: application/json}}
read: {http: "POST http://{restate}/notes/all/list", unique: true, within-seconds: 180}
faults: {without: [clock-step]} # a call does not run before the time at which it was accepted
