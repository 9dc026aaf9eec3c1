"""Kills a Celery worker just as Redis hands it a task. With the argument "control", the task has begun by then."""

import os
import signal
import subprocess
import sys
import time
from pathlib import Path

from celery import Celery
from redis import Redis

PORT = 16394
redis = Redis("127.0.0.1", PORT)
app = Celery(broker=f"redis://127.0.0.1:{PORT}")
app.conf.update(
    task_acks_late=True,
    task_reject_on_worker_lost=True,
    broker_transport_options={"visibility_timeout": 2, "polling_interval": 5},
)


@app.task(name="slow")
def slow():
    time.sleep(3)
    redis.set("done", 1)


def start_worker():
    command = [sys.executable, "-B", "-m", "celery", "-A", "popped_task", "worker", "--pool", "solo", "--without-mingle"]
    worker = subprocess.Popen(command, cwd=Path(__file__).parent, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    started.append(worker)
    while not any(client["cmd"] == "brpop" for client in redis.client_list()):
        if worker.poll() is not None:
            sys.exit(2)
        time.sleep(0.1)
    return worker


def is_redelivered():
    worker = start_worker()
    if "control" not in sys.argv:
        os.kill(worker.pid, signal.SIGSTOP)
    slow.delay()
    time.sleep(1)
    worker.kill()
    time.sleep(3)
    start_worker()
    time.sleep(15)
    done = bool(redis.get("done"))
    print(f"done: {done}; queued: {redis.llen('celery')}; unacknowledged: {redis.hlen('unacked')}")
    return done or redis.exists("celery", "unacked")


if __name__ == "__main__":
    options = ["--bind", "127.0.0.1", "--port", str(PORT), "--save", ""]
    started = [subprocess.Popen(["redis-server", *options], stdout=subprocess.DEVNULL)]
    try:
        time.sleep(1)
        if started[0].poll() is not None:
            sys.exit(2)
        sys.exit(0 if is_redelivered() else 1)
    finally:
        for process in started:
            process.kill()
