kind: system
services:
  redis: {bundled: redis}
  api: {command: "node ./bullmq_app.mjs {redis.host} {redis.port} {client.host} {client.port}"}
  worker: {command: "node ./bullmq_app.mjs {redis.host} {redis.port}", ports: [], nodes: 2, restart: always}
write: {http: "POST http://{api}/{value}"}
read: {run: "redis-cli -e -u redis://{redis} smembers done", within-seconds: 120}
