kind: system
services:
  redis: {bundled: redis}
  api: {command: "python3 ./rq_app.py {client.host} {client.port}", env: &redis {RQ_REDIS_URL: "redis://{redis}"}}
  worker: {command: "rq worker --with-scheduler --maintenance-interval 30 --worker-ttl 45", env: *redis, ports: [], nodes: 2, restart: always}
write: {http: "POST http://{api}/{value}"}
read: {run: "redis-cli -e -u redis://{redis} smembers done", within-seconds: 1200} # a killed worker may keep the lock for maintenance for 899 s
faults: {without: [clock-step]} # workers compare the deadlines of jobs with their own clocks
