"""Shows that Milvus Lite loses acknowledged rows if one flush cannot write its file."""

import multiprocessing
import random
import resource
import sys
import tempfile
import traceback
from concurrent.futures import ProcessPoolExecutor

from pymilvus import MilvusClient, MilvusException

DIMENSION = 128
BEFORE, AFTER = range(100), range(100, 110)


def insert(client, ids):
    client.insert("notes", [{"id": n, "vector": [random.random() for _ in range(DIMENSION)]} for n in ids])


def write(path, with_fault):
    client = MilvusClient(path)
    client.create_collection("notes", dimension=DIMENSION)
    insert(client, BEFORE)
    if with_fault:
        limits = resource.getrlimit(resource.RLIMIT_FSIZE)
        resource.setrlimit(resource.RLIMIT_FSIZE, (10_000, limits[1]))
        try:
            client.flush("notes")
        except MilvusException:
            resource.setrlimit(resource.RLIMIT_FSIZE, limits)
        else:
            raise OSError("the limit refused nothing")
    client.flush("notes")
    insert(client, AFTER)
    client.flush("notes")
    client.close()


def count(path):
    client = MilvusClient(path)
    client.load_collection("notes")
    return len(client.query("notes", filter="id >= 0", output_fields=["id"]))


def in_new_process(function, *arguments):
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as process:
        return process.submit(function, *arguments).result()


def survives(with_fault):
    with tempfile.TemporaryDirectory() as folder:
        in_new_process(write, f"{folder}/notes.db", with_fault)
        found = in_new_process(count, f"{folder}/notes.db")
    acknowledged = len(BEFORE) + len(AFTER)
    print("after a failed flush:" if with_fault else "control:", f"{found} of {acknowledged} acknowledged rows")
    return found == acknowledged


if __name__ == "__main__":
    try:
        control, faulty = survives(with_fault=False), survives(with_fault=True)
    except Exception:
        traceback.print_exc()
        sys.exit(2)
    sys.exit(int(not faulty) if control else 2)
