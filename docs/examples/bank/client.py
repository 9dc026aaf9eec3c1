"""The bank's client program: it passes each operation on as POST /OPERATION."""
import contextlib
import http.client
import json
import sys
import threading


def perform(request):
    if request["op"] in ("hello", "open", "close"):
        return {"outcome": "ok"}
    connection = http.client.HTTPConnection(request["address"], timeout=request["timeout_ms"] / 1000)
    with contextlib.closing(connection):
        try:
            connection.request("POST", "/" + request["op"], json.dumps(request).encode())
            return {**json.load(connection.getresponse()), "outcome": "ok"}
        except ConnectionRefusedError as error:
            return {"outcome": "fail", "error": repr(error)}
        except (OSError, http.client.HTTPException, json.JSONDecodeError) as error:
            return {"outcome": "unknown", "error": repr(error)}


def answer(request):
    reply = perform(request)
    with output:
        print(json.dumps({**reply, "id": request["id"]}), flush=True)


output = threading.Lock()
for line in sys.stdin:
    threading.Thread(target=answer, args=[json.loads(line)], daemon=True).start()
