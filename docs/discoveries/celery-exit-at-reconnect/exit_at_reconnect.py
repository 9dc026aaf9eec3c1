"""Shows that a Celery worker exits instead of reconnecting if Redis restarts while it holds a task with a countdown."""

import contextlib
import os
import signal
import subprocess
import sys
import tempfile
import time
import traceback
from pathlib import Path

from celery import Celery

PORT = "16394"
app = Celery(broker=f"redis://127.0.0.1:{PORT}")


@app.task(name="touch")
def touch(path):
    Path(path).touch()


def wait_for(condition):
    deadline = time.monotonic() + 40
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError
        time.sleep(0.1)


@contextlib.contextmanager
def running_redis(folder):
    options = ["--bind", "127.0.0.1", "--port", PORT, "--dir", folder, "--appendonly", "yes"]
    with subprocess.Popen(["redis-server", *options], stdout=subprocess.DEVNULL) as server:
        try:
            time.sleep(1)
            if server.poll() is not None:
                raise OSError("Redis did not start")
            yield
        finally:
            server.terminate()


@contextlib.contextmanager
def running_worker(log):
    program = Path(__file__)
    command = [sys.executable, "-B", "-m", "celery", "-A", program.stem, "worker", "--concurrency=1", "--loglevel=info"]
    with log.open("w") as output:
        worker = subprocess.Popen(command, cwd=program.parent, stdout=output, stderr=output, start_new_session=True)
    try:
        yield worker
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(worker.pid, signal.SIGKILL)
        worker.wait()


def reconnects(holds_task):
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        log, done = Path(folder, "log"), Path(folder, "done")
        with running_redis(folder):
            worker = stack.enter_context(running_worker(log))
            wait_for(lambda: "ready." in log.read_text())
            if holds_task:
                touch.apply_async([f"{folder}/later"], countdown=600)
                wait_for(lambda: "received" in log.read_text())
            time.sleep(1.5)
        time.sleep(2)
        with running_redis(folder):
            touch.delay(str(done))
            wait_for(lambda: done.exists() or worker.poll() is not None)
        print("with a waiting task:" if holds_task else "without a task:", end=" ")
        if done.exists():
            print("the worker reconnected")
            return True
        errors = [line.partition("] ")[2] for line in log.read_text().splitlines() if "Unrecoverable error" in line]
        print(f"the worker exited with {worker.returncode}", *errors, sep="\n")
        return False


if __name__ == "__main__":
    try:
        control, faulty = reconnects(holds_task=False), all(reconnects(holds_task=True) for _ in range(3))
    except Exception:
        traceback.print_exc()
        sys.exit(2)
    sys.exit(int(not faulty) if control else 2)
