"""Shows that Milvus Lite hands out automatic ids again after a restart, and so overwrites acknowledged rows."""

import multiprocessing
import sys
import tempfile
import traceback
from concurrent.futures import ProcessPoolExecutor

from pymilvus import DataType, MilvusClient, MilvusException

ROWS = 10


def insert(client, texts):
    return list(client.insert("notes", [{"text": text, "vector": [1, 2]} for text in texts])["ids"])


def before_restart(path, with_refusal):
    client = MilvusClient(path)
    schema = client.create_schema(auto_id=True)
    schema.add_field("id", DataType.INT64, is_primary=True)
    schema.add_field("text", DataType.VARCHAR, max_length=10)
    schema.add_field("vector", DataType.FLOAT_VECTOR, dim=2)
    client.create_collection("notes", schema=schema)
    if with_refusal:
        try:
            insert(client, ["short"] * (ROWS - 1) + ["longer than the field allows"])
        except MilvusException:
            pass
        else:
            raise OSError("the long text was not refused")
    ids = insert(client, ["old"] * ROWS)
    client.flush("notes")
    client.close()
    return ids


def after_restart(path):
    client = MilvusClient(path)
    client.load_collection("notes")
    ids = insert(client, ["new"] * ROWS)
    client.flush("notes")
    return ids, len(client.query("notes", filter='text == "old"'))


def in_new_process(function, *arguments):
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as process:
        return process.submit(function, *arguments).result()


def survives(with_refusal):
    with tempfile.TemporaryDirectory() as folder:
        old = in_new_process(before_restart, f"{folder}/notes.db", with_refusal)
        new, kept = in_new_process(after_restart, f"{folder}/notes.db")
    print(
        "after a refused insert:" if with_refusal else "control:",
        f"old ids {old[0]}-{old[-1]}, new ids {new[0]}-{new[-1]}, {kept} of {ROWS} old rows",
    )
    return kept == ROWS


if __name__ == "__main__":
    try:
        control, faulty = survives(with_refusal=False), survives(with_refusal=True)
    except Exception:
        traceback.print_exc()
        sys.exit(2)
    sys.exit(int(not faulty) if control else 2)
