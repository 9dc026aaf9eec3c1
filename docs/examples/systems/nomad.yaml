kind: system
services:
  nomad:
    command: nomad agent -config ./nomad.hcl
    nodes: 3
    ports: [client, rpc, serf]
    members: {peers: '"{serf}"'}
    files:
      nomad.hcl: |
        name = "{name}"
        data_dir = "{data}"
        bind_addr = "{client.host}"
        disable_update_check = true
        ports { http = {client.port}, rpc = {rpc.port}, serf = {serf.port} }
        server { enabled = true, bootstrap_expect = 3, server_join { retry_join = [{peers}], retry_interval = "1s" } }
write: {http: "PUT http://{nomad}/v1/var/{value}", body: {Items: {a: b}}}
delete: {http: "DELETE http://{nomad}/v1/var/{value}"}
read: {http: "GET http://{nomad}/v1/vars?stale"}
