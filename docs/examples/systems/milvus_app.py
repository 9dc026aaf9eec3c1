"""An API that keeps the path of each request in a collection of Milvus."""

import sys
from wsgiref.simple_server import make_server

from pymilvus import MilvusClient

milvus = MilvusClient(sys.argv[3])
if not milvus.has_collection("notes"):
    milvus.create_collection("notes", dimension=2, id_type="string", max_length=30)


def api(request, respond):
    note, found = request["PATH_INFO"][1:], []
    match request["REQUEST_METHOD"]:
        case "POST":
            milvus.insert("notes", {"id": note, "vector": [1, 2]}, timeout=5)
        case "DELETE":
            milvus.delete("notes", ids=[note], timeout=5)
        case "PUT":
            milvus.flush("notes", timeout=5)
        case "GET":
            milvus.load_collection("notes", timeout=20)
            found = milvus.query("notes", filter='id != ""', output_fields=["id"], timeout=20)
    respond("200 OK", [])
    return [f"{row['id']}\n".encode() for row in found]


make_server(sys.argv[1], int(sys.argv[2]), api).serve_forever()
