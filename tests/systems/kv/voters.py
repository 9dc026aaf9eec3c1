"""A store with members that lives in its client. Its nodes only listen, and exit when they are told to.

    voters.py node PORT
    voters.py client OUTCOME EVENT...

The first removal gets that outcome, and has no effect. The events "removal" and "exit" follow soon after the
first addition, and "early-exit" comes with that removal.
"""
import json
import socket
import sys
import threading

values = {}
voters = {1, 2, 3}
seen = set()


def serve(port):
    with socket.create_server(("127.0.0.1", port)) as listener:
        while True:
            with listener.accept()[0] as connection:
                if connection.recv(4) == b"exit":
                    return


def send(address, word):
    host, port = address.split(":")
    with socket.create_connection((host, int(port)), timeout=1) as connection:
        connection.sendall(word)


def happen(events, member):
    if "removal" in events:
        voters.discard(member["id"])
    if "exit" in events:
        send(member["client"], b"exit")


def answer(request, outcome, events):
    operation = request["op"]
    if operation in ("status", "get", "set", "delete", "members"):
        try:
            send(request["address"], b"ping")
        except OSError as error:
            return {"outcome": "fail", "error": str(error)}
    is_first = operation not in seen
    seen.add(operation)
    if operation == "status":
        return {"leader": 1}
    if operation == "get":
        return {"value": values.get(request["key"])}
    if operation == "members":
        return {"members": sorted(voters)}
    if operation == "set":
        values[request["key"]] = request["value"]
    elif operation == "delete":
        values.pop(request["key"], None)
    elif operation == "remove-member":
        if is_first:
            if "early-exit" in events:
                happen(["exit"], request["member"])
            return {"outcome": outcome, "error": "no result"}
        voters.discard(request["member"]["id"])
    elif operation == "add-member":
        voters.add(request["member"]["id"])
        if is_first:
            threading.Timer(2, happen, (events, request["member"])).start()
    return {}


if sys.argv[1] == "node":
    serve(int(sys.argv[2]))
else:
    for line in sys.stdin:
        sent = json.loads(line)
        print(json.dumps({"id": sent["id"], "outcome": "ok", **answer(sent, sys.argv[2], sys.argv[3:])}), flush=True)
