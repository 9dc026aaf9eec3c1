kind: system
services:
  redis: {bundled: redis}
  api: {command: "python3 ./celery_app.py {client.host} {client.port}", env: &redis {REDIS_URL: "redis://{redis}"}}
  worker: {command: "celery -A celery_app worker --concurrency 1 --hostname {name}", env: *redis, ports: [], nodes: 2, restart: always, stops-within-seconds: 30}
write: {http: "POST http://{api}/{value}"}
read: {run: "redis-cli -e -u redis://{redis} smembers done", within-seconds: 600}
faults: {without: [clock-step]} # workers compare the times of deliveries with their own clocks
