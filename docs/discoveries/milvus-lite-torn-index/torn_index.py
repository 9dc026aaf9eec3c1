"""Shows that a collection of Milvus Lite no longer loads after a kill while its index is saved."""

import glob
import multiprocessing
import os
import random
import sys
import tempfile
import time
import traceback
from concurrent.futures import ProcessPoolExecutor

from pymilvus import MilvusClient, MilvusException

ROWS, DIMENSION = 2000, 768
SPAWN = multiprocessing.get_context("spawn")


def write(path):
    client = MilvusClient(path)
    client.create_collection("notes", dimension=DIMENSION)
    client.insert("notes", [{"id": n, "vector": [random.random() for _ in range(DIMENSION)]} for n in range(ROWS)])
    client.flush("notes")  # a background thread then builds and saves the index
    time.sleep(120)


def read(path):
    client = MilvusClient(path)
    try:
        client.load_collection("notes")
        return f"{len(client.query('notes', filter='id >= 0', output_fields=['id']))} rows"
    except MilvusException as error:
        return error.message


def restart(path):
    with ProcessPoolExecutor(1, SPAWN) as process:
        return process.submit(read, path).result()


def survives(kill_delay):
    with tempfile.TemporaryDirectory() as folder:
        path = f"{folder}/notes.db"
        writer = SPAWN.Process(target=write, args=(path,))
        writer.start()
        try:
            while not (indexes := glob.glob(f"{path}/collections/notes/partitions/*/indexes/*.idx")):
                if not writer.is_alive():
                    raise OSError("the writer saved no index")
                time.sleep(0.0002)
            if kill_delay:
                time.sleep(kill_delay)
        finally:
            writer.kill()
            writer.join()
        print(f"kill {kill_delay} s after the index file appeared: it has {os.path.getsize(indexes[0])} bytes")
        for number in 1, 2:
            outcome = restart(path)
            print(f"  restart {number}: {outcome}")
            if outcome == f"{ROWS} rows":
                return True
        os.remove(indexes[0])
        print(f"  without that file: {restart(path)}")
        return False


if __name__ == "__main__":
    try:
        control, faulty = survives(kill_delay=3), all(survives(kill_delay=0) for _ in range(5))
    except Exception:
        traceback.print_exc()
        sys.exit(2)
    sys.exit(int(not faulty) if control else 2)
