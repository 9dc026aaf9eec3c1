kind: system
services:
  npm:
    command: verdaccio --config ./config.yaml --listen {client}
    files: {config.yaml: "{storage: '{data}', packages: {'**': {access: $all, publish: $all}}, auth: {htpasswd: {file: '{data}/users'}}}"}
write:
  http: PUT http://{npm}/{value}
  body: {name: "{value}", dist-tags: {latest: 1.0.0}, versions: {1.0.0: {name: "{value}", version: 1.0.0, dist: {tarball: "http://localhost/a.tgz"}}}, _attachments: {a.tgz: {data: AAAA}}}
read: {http: "GET http://{npm}/-/verdaccio/data/packages"}
faults: {without: [power-loss]} # it never syncs
