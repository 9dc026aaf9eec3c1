kind: system
services:
  ntfy: {command: "ntfy serve --listen-http {client} --cache-file {data}/cache.db --cache-duration 8760h --visitor-request-limit-exempt-hosts 0.0.0.0/0"}
write: {http: "POST http://{ntfy}/notes", body: "{value}"}
read: {http: "GET http://{ntfy}/notes/json?poll=1&since=all", unique: true}
faults: {without: [power-loss]} # its cache is only said to survive a restart
