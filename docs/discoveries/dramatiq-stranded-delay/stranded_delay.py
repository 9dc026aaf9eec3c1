"""Shows that Dramatiq's delayed messages do not run after a restart of Redis. With "control", Redis stays up."""

import logging
import socket
import subprocess
import sys
import tempfile
import time
import traceback

import dramatiq
from dramatiq.brokers.redis import RedisBroker

MESSAGES, DELAY_SECONDS = 10, 15
PATIENCE_SECONDS = 150  # the heartbeat timeout is 60 s


def wait_for(condition, seconds):
    deadline = time.monotonic() + seconds
    while not condition() and time.monotonic() < deadline:
        time.sleep(0.1)
    return condition()


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


def start_redis(folder, port):
    options = ["--bind", "127.0.0.1", "--port", str(port), "--dir", folder, "--appendonly", "yes"]
    server = subprocess.Popen(["redis-server", *options], stdout=subprocess.DEVNULL)
    time.sleep(1)
    if server.poll() is not None:
        raise OSError("Redis did not start")
    return server


def all_run(folder, with_restart):
    port, done = free_port(), set()
    broker = RedisBroker(url=f"redis://127.0.0.1:{port}")

    @dramatiq.actor(broker=broker)
    def note(name):
        done.add(name)

    def held():
        return sum(broker.client.scard(key) for key in broker.client.keys("dramatiq:__acks__.*.DQ"))

    delayed = set(range(MESSAGES))
    redis = start_redis(folder, port)
    worker = dramatiq.Worker(broker, worker_threads=1)
    try:
        worker.start()
        for number in delayed:
            note.send_with_options(args=(number,), delay=DELAY_SECONDS * 1000)
        if not wait_for(lambda: held() == MESSAGES, 10):
            raise OSError("the worker did not fetch the messages")
        if with_restart:
            redis.terminate()
            redis.wait()
            time.sleep(5)
            redis = start_redis(folder, port)
        note.send_with_options(args=("later",), delay=1000)
        if not wait_for(lambda: "later" in done, 30):
            raise OSError("the worker does not work")
        wait_for(lambda: delayed <= done, PATIENCE_SECONDS)

        # Maintenance runs by chance. Make it certain, so that bad luck cannot explain the result.
        broker.maintenance_chance = 1_000_000
        wait_for(lambda: delayed <= done and not held(), 10)
        print(f"{len(delayed & done)} of {MESSAGES} delayed messages ran, and a later one; the worker holds {held()}")
        return delayed <= done
    finally:
        worker.stop()
        redis.terminate()
        redis.wait()


if __name__ == "__main__":
    logging.disable()
    try:
        with tempfile.TemporaryDirectory() as data:
            passed = all_run(data, with_restart="control" not in sys.argv)
    except Exception:
        traceback.print_exc()
        sys.exit(2)
    sys.exit(int(not passed))
