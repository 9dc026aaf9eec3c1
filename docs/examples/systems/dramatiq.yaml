kind: system
services:
  redis: {bundled: redis}
  api: {command: "python3 ./dramatiq_app.py {client.host} {client.port}", env: &redis {REDIS_URL: "redis://{redis}"}}
  worker: {command: "dramatiq dramatiq_app --processes 1 --threads 2", env: *redis, ports: [], nodes: 2, restart: always}
write: {http: "POST http://{api}/{value}"}
read: {run: "redis-cli -e -u redis://{redis} smembers done", within-seconds: 300}
