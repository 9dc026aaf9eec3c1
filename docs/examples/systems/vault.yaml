kind: system
services:
  vault:
    command: vault server -config ./vault.hcl
    ports: [client, cluster]
    files:
      vault.hcl: |
        disable_mlock = true
        api_addr = "http://{client}"
        cluster_addr = "https://{cluster}"
        storage "raft" { path = "{data}" }
        listener "tcp" { address = "{client}", cluster_address = "{cluster}", tls_disable = true }
    ready: {run: "sh vault_unseal.sh http://{client} {scratch}/keys", timeout-seconds: 60}
set-up:
  - {run: "jq -j .root_token {scratch}/keys", save: {token: ""}}
  - {http: "POST http://{vault}/v1/sys/mounts/kv", headers: &login {x-vault-token: "{token}"}, body: {type: kv}}
write: {http: "POST http://{vault}/v1/kv/{value}", headers: *login, body: {a: b}}
read: {http: "GET http://{vault}/v1/kv?list=true", headers: *login}
