"""Shows on a real ext4 that a power loss destroys the vectors of a Chroma collection. It needs Linux and root."""

import contextlib
import multiprocessing
import os
import shutil
import subprocess
import sys
import tempfile

import chromadb

RECORDS = 2100


@contextlib.contextmanager
def mounted(image):
    subprocess.run(["mount", "-o", "loop", image, "disk"], check=True)
    try:
        yield
    finally:
        subprocess.run(["umount", "disk"], check=True)


def collection():
    client = chromadb.PersistentClient("disk/db", chromadb.Settings(anonymized_telemetry=False))
    return client.get_or_create_collection("notes", embedding_function=None)


def write():
    notes = collection()
    for first in range(0, RECORDS, 100):
        numbers = range(first, first + 100)
        notes.add(ids=[str(n) for n in numbers], embeddings=[[n, 1] for n in numbers])


def read():
    try:
        found = len(collection().get(include=["embeddings"])["embeddings"])
        print(f"{found} of {RECORDS} vectors")
    except chromadb.errors.ChromaError as error:
        print(error)
        sys.exit(1)
    sys.exit(int(found < RECORDS - 100))  # SQLite may roll the last commit back


def succeeds(function):
    process = multiprocessing.Process(target=function)
    process.start()
    process.join()
    return process.exitcode == 0


def survives(with_sync):
    subprocess.run(["mkfs.ext4", "-qF", "live", "64M"], check=True, capture_output=True)
    with mounted("live"):
        if not succeeds(write):
            raise OSError("the writer failed")
        if with_sync:
            subprocess.run(["sync", "-f", "disk"], check=True)
        shutil.copy("live", "crashed")
    print("with a sync: " if with_sync else "as released: ", end="", flush=True)
    with mounted("crashed"):
        return succeeds(read)


if __name__ == "__main__":
    try:
        with tempfile.TemporaryDirectory() as folder:
            os.chdir(folder)
            os.mkdir("disk")
            control, released = survives(with_sync=True), survives(with_sync=False)
    except (OSError, subprocess.SubprocessError) as error:
        print(error)
        sys.exit(2)
    sys.exit(int(not released) if control else 2)
