"""Shows that a kill loses the inserts that Milvus Lite acknowledged after one append to its log had failed."""

import multiprocessing
import os
import resource
import signal
import sys
import tempfile
import traceback
from concurrent.futures import ProcessPoolExecutor

from pymilvus import MilvusClient, MilvusException

DIMENSION = 768
BEFORE, REFUSED, AFTER = range(10), range(100, 200), range(1000, 1200)


def insert(client, ids):
    client.insert("notes", [{"id": n, "vector": [float(n)] * DIMENSION} for n in ids])


def write(path, with_fault):
    client = MilvusClient(path)
    client.create_collection("notes", dimension=DIMENSION)
    insert(client, BEFORE)
    if with_fault:
        limits = resource.getrlimit(resource.RLIMIT_FSIZE)
        resource.setrlimit(resource.RLIMIT_FSIZE, (100_000, limits[1]))
        try:
            insert(client, REFUSED)
        except MilvusException:
            resource.setrlimit(resource.RLIMIT_FSIZE, limits)
        else:
            sys.exit("the limit refused nothing")
    for n in AFTER:
        insert(client, [n])
    os.kill(os.getpid(), signal.SIGKILL)


def read(path):
    client = MilvusClient(path)
    client.load_collection("notes")
    return {row["id"] for row in client.query("notes", filter="id >= 0", output_fields=["id"])}


def survives(with_fault):
    spawn = multiprocessing.get_context("spawn")
    with tempfile.TemporaryDirectory() as folder:
        path = f"{folder}/notes.db"
        writer = spawn.Process(target=write, args=(path, with_fault))
        writer.start()
        writer.join()
        if writer.exitcode != -signal.SIGKILL:
            raise OSError("the writer failed")
        with ProcessPoolExecutor(1, spawn) as reader:
            found = reader.submit(read, path).result()
    acknowledged = {*BEFORE, *AFTER}
    print(
        "after a failed insert:" if with_fault else "control:",
        f"{len(found & acknowledged)} of {len(acknowledged)} acknowledged rows,",
        f"{len(found - acknowledged)} refused rows",
    )
    return acknowledged <= found


if __name__ == "__main__":
    try:
        control, faulty = survives(with_fault=False), survives(with_fault=True)
    except Exception:
        traceback.print_exc()
        sys.exit(2)
    sys.exit(int(not faulty) if control else 2)
