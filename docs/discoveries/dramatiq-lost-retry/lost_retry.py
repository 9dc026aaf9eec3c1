"""An actor of Dramatiq fails while Redis restarts. With the argument "control", Redis stays up."""

import logging
import subprocess
import sys
import tempfile
import threading
import time

import dramatiq
from dramatiq.brokers.redis import RedisBroker

PORT = "16393"
logging.disable()
broker = RedisBroker(url=f"redis://127.0.0.1:{PORT}")
dramatiq.set_broker(broker)
running, may_fail, retried = threading.Event(), threading.Event(), threading.Event()


@dramatiq.actor(max_retries=5, min_backoff=100, max_backoff=100)
def fails_once():
    if running.is_set():
        retried.set()
        return
    running.set()
    may_fail.wait()
    raise RuntimeError("a passing error")


def start_redis(folder):
    options = ["--bind", "127.0.0.1", "--port", PORT, "--dir", folder, "--appendonly", "yes"]
    server = subprocess.Popen(["redis-server", *options], stdout=subprocess.DEVNULL)
    time.sleep(1)
    if server.poll() is not None:
        sys.exit(2)
    return server


with tempfile.TemporaryDirectory() as data:
    redis = start_redis(data)
    worker = dramatiq.Worker(broker, worker_threads=1)
    try:
        worker.start()
        fails_once.send()
        if not running.wait(10):
            sys.exit(2)
        if "control" not in sys.argv:
            redis.terminate()
            redis.wait()
        may_fail.set()
        if redis.poll() is not None:
            time.sleep(5)
            redis = start_redis(data)
        retried.wait(20)
        stored = sum(broker.client.hlen(key) for key in broker.client.keys("dramatiq:*.msgs"))
        print(f"retried: {retried.is_set()}; messages in Redis, with delayed and dead ones: {stored}")
    finally:
        worker.stop()
        redis.terminate()
        redis.wait()
sys.exit(0 if retried.is_set() or stored else 1)
